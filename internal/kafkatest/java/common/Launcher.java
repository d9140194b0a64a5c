// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkastorage;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/** Process handling that the KRaft and the ZooKeeper-mode clusters share. */
final class Launcher {
    private static final long HALT_SECONDS = 10;

    private Launcher() {
    }

    static Properties load(String file) throws IOException {
        Properties properties = new Properties();
        try (InputStream in = new FileInputStream(file)) {
            properties.load(in);
        }
        return properties;
    }

    /** Exits the JVM when standard input closes, which also happens if the test process is killed. */
    static void exitWhenInputCloses() {
        Thread watcher = new Thread(() -> {
            try {
                System.in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                // A broken pipe counts as closed.
            }

            Thread exit = new Thread(() -> System.exit(0));
            exit.setDaemon(true);
            exit.start();
            try {
                exit.join(TimeUnit.SECONDS.toMillis(HALT_SECONDS));
            } catch (InterruptedException e) {
                // Halt without waiting for the shutdown hooks.
            }
            Runtime.getRuntime().halt(2);
        }, "input-watcher");
        watcher.setDaemon(true);
        watcher.start();
    }
}
