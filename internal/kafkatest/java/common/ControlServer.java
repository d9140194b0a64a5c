// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkastorage;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** A loopback HTTP server for what a test cannot do through the Kafka protocol. */
final class ControlServer {
    /** Maps a request body to a response body. */
    interface Handler {
        String handle(String body) throws Exception;
    }

    private ControlServer() {
    }

    /** Starts the server on a free port, with a handler for each path. */
    static HttpServer start(Map<String, Handler> handlers) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 16);
        handlers.forEach((path, handler) -> server.createContext(path, exchange -> respond(exchange, handler)));
        server.start();
        return server;
    }

    private static void respond(HttpExchange exchange, Handler handler) throws IOException {
        int status = 200;
        String text;
        try {
            text = handler.handle(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        } catch (Exception e) {
            status = 500;
            text = e + (e.getCause() == null ? "" : ": " + e.getCause());
        }

        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }
}
