// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkastorage;

import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.lang.reflect.Constructor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import kafka.server.KafkaConfig;
import kafka.server.KafkaServer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * Runs ZooKeeper and one broker for each properties file in this JVM: {@code Main FILE...}.
 *
 * <p>Prints {@code READY PORT} when all brokers have started; PORT is the control server's. The first broker is the
 * controller.
 */
public final class Main {
    private Main() {
    }

    public static void main(String[] files) {
        Launcher.exitWhenInputCloses();
        try {
            start(files);
        } catch (Throwable e) {
            // ZooKeeper's threads would keep the JVM alive.
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private static void start(String[] files) throws Exception {
        ZooKeeperServer zooKeeper = startZooKeeper();

        Map<String, KafkaServer> brokers = new HashMap<>();
        for (String file : files) {
            Properties properties = Launcher.load(file);
            properties.setProperty("zookeeper.connect", "127.0.0.1:" + zooKeeper.getClientPort());
            KafkaServer broker = newBroker(properties);
            broker.startup();
            brokers.put(properties.getProperty("broker.id"), broker);
        }

        HttpServer control = ControlServer.start(Map.of(
            "/topics", body -> topics(zooKeeper.getZKDatabase()),
            "/stop", id -> {
                brokers.get(id).shutdown();
                return "{}";
            },
            "/start", id -> {
                brokers.get(id).startup();
                return "{}";
            }));
        System.out.println("READY " + control.getAddress().getPort());
    }

    private static ZooKeeperServer startZooKeeper() throws Exception {
        System.setProperty("zookeeper.forceSync", "no");
        File data = new File("zookeeper");
        ZooKeeperServer server = new ZooKeeperServer(data, data, ZooKeeperServer.DEFAULT_TICK_TIME);
        ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0).startup(server);
        return server;
    }

    /** The constructor's parameters differ between versions, so all but the first get their Scala defaults. */
    private static KafkaServer newBroker(Properties properties) throws ReflectiveOperationException {
        Constructor<?> constructor = KafkaServer.class.getConstructors()[0];
        Object[] arguments = new Object[constructor.getParameterCount()];
        arguments[0] = KafkaConfig.fromProps(properties);
        for (int i = 1; i < arguments.length; i++) {
            arguments[i] = KafkaServer.class.getMethod("$lessinit$greater$default$" + (i + 1)).invoke(null);
        }
        return (KafkaServer) constructor.newInstance(arguments);
    }

    /** Returns the topics' replica assignments and the number of pending deletions as JSON. */
    private static String topics(ZKDatabase database) throws KeeperException {
        int deleting = database.getChildren("/admin/delete_topics", new Stat(), null).size();

        StringJoiner topics = new StringJoiner(",", "{", "}");
        for (String topic : database.getChildren("/brokers/topics", new Stat(), null)) {
            try {
                byte[] assignment = database.getData("/brokers/topics/" + topic, new Stat(), null);
                topics.add("\"" + topic + "\":" + new String(assignment, StandardCharsets.UTF_8));
            } catch (KeeperException.NoNodeException e) {
                deleting++;
            }
        }
        return "{\"deleting\":" + deleting + ",\"topics\":" + topics + "}";
    }
}
