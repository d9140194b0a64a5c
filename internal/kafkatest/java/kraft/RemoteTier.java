// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkastorage;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.server.log.remote.storage.LocalTieredStorage;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

/** Kafka's remote tier in a local folder, which also counts the segments that brokers open, and can fail uploads. */
public final class RemoteTier implements RemoteStorageManager {
    private static final AtomicLong opened = new AtomicLong();

    private final LocalTieredStorage folder = new LocalTieredStorage();
    private Path root;

    /** Returns the number of segments that all brokers of this JVM have opened. */
    static long openedSegments() {
        return opened.get();
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start) throws RemoteStorageException {
        opened.incrementAndGet();
        return folder.fetchLogSegment(segment, start);
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start, int end)
        throws RemoteStorageException {
        opened.incrementAndGet();
        return folder.fetchLogSegment(segment, start, end);
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        return folder.fetchIndex(segment, type);
    }

    @Override
    public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(
        RemoteLogSegmentMetadata segment, LogSegmentData data) throws RemoteStorageException {
        if (Files.exists(root.resolve(segment.topicIdPartition().topic() + ".stopped"))) {
            throw new RemoteStorageException("a test has stopped the uploads of this topic");
        }
        return folder.copyLogSegmentData(segment, data);
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
        folder.deleteLogSegmentData(segment);
    }

    @Override
    public void configure(Map<String, ?> settings) {
        root = Path.of(settings.get("dir").toString());
        folder.configure(settings);
    }

    @Override
    public void close() {
        folder.close();
    }
}
