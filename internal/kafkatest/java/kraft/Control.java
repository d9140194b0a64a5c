// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkastorage;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The control endpoints with which a test sets the capacity, and reads the policy's and the remote tier's totals. */
final class Control {
    private Control() {
    }

    /** Starts the server on a free port and returns it. */
    static HttpServer start() throws IOException {
        return ControlServer.start(Map.of(
            "/reserved", body -> reserved(),
            "/capacity", body -> {
                ReservedStorage.capacity(new BigInteger(body));
                return "{}";
            },
            "/judge", body -> {
                String[] words = body.split(" ");
                return ReservedStorage.judgePartitions(words[0], Integer.parseInt(words[1]));
            },
            "/opened", body -> Long.toString(RemoteTier.openedSegments()),
            "/settled", body -> {
                Nodes.awaitMetadata();
                return "{}";
            }));
    }

    private static String reserved() {
        Map<String, Reservation> all = new TreeMap<>(ReservedStorage.live());
        // Topic names are letters, digits, dot, underscore and hyphen: nothing to escape.
        String topics = all.entrySet().stream().map(e -> "\"" + e.getKey() + "\":\"" + e.getValue() + "\"")
            .collect(Collectors.joining(","));
        return "{\"total\":" + ReservedStorage.total(all) + ",\"topics\":{" + topics + "}}";
    }
}
