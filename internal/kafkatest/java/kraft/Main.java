// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkastorage;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Time;

/**
 * Formats and runs one or several combined nodes in this JVM: {@code Main CLUSTER_ID PLATFORM FILE...}.
 *
 * <p>Prints {@code READY PORT} when all nodes have started; PORT is the control server's. Exits on SIGTERM and when
 * standard input closes, which also happens if the test process is killed.
 */
public final class Main {
    /** A test cluster is discarded, so there is no need to wait 5 s for the quorum to shut down. */
    private static final long STOP_SECONDS = Long.getLong("kafkastorage.stop.seconds", 1);

    private Main() {
    }

    public static void main(String[] args) throws Exception {
        Launcher.exitWhenInputCloses();
        String cluster = args[0];
        List<String> files = Arrays.asList(args).subList(2, args.length);
        List<Properties> nodes = new ArrayList<>();
        for (String file : files) {
            nodes.add(Launcher.load(file));
            format(cluster, file);
        }
        Lookup lookup = new Lookup(bootstrap(nodes), nodes.get(0).getProperty("node.id"));
        ReservedStorage.use(args[1], lookup);
        List<KafkaRaftServer> servers = nodes.stream()
            .map(node -> new KafkaRaftServer(new KafkaConfig(node), Time.SYSTEM)).collect(Collectors.toList());
        // Each node waits for the quorum, so they must start concurrently.
        startTogether(servers);
        Nodes.watch(servers);
        HttpServer control = Control.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            control.stop(0);
            lookup.close();
            List<Thread> stops = new ArrayList<>();
            servers.forEach(server -> stops.add(new Thread(server::shutdown)));
            stops.forEach(Thread::start);
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_SECONDS);
            for (Thread stop : stops) {
                try {
                    stop.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())));
                } catch (InterruptedException e) {
                    return;
                }
            }
        }));
        System.out.println("READY " + control.getAddress().getPort());
        for (KafkaRaftServer server : servers) {
            server.awaitShutdown();
        }
    }

    private static void format(String cluster, String file) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        String[] arguments = {"format", "--ignore-formatted", "-t", cluster, "-c", file};
        if (StorageTool.execute(arguments, new PrintStream(output)) != 0) {
            throw new IllegalStateException("formatting failed: " + file + ": " + output);
        }
    }

    private static void startTogether(List<KafkaRaftServer> servers) throws InterruptedException {
        List<Thread> starts = new ArrayList<>();
        servers.forEach(server -> starts.add(new Thread(() -> {
            try {
                server.startup();
            } catch (Throwable e) {
                // The other nodes would wait forever for this node's vote.
                e.printStackTrace();
                Runtime.getRuntime().halt(1);
            }
        })));
        starts.forEach(Thread::start);
        for (Thread start : starts) {
            start.join();
        }
    }

    /** Returns the plaintext listeners, which the policy uses regardless of any other listeners. */
    private static String bootstrap(List<Properties> nodes) {
        return nodes.stream().flatMap(node -> Arrays.stream(node.getProperty("advertised.listeners").split(",")))
            .filter(listener -> listener.startsWith("PLAINTEXT://"))
            .map(listener -> listener.substring("PLAINTEXT://".length())).collect(Collectors.joining(","));
    }
}
