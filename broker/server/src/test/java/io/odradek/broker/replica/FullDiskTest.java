package io.odradek.broker.replica;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.testing.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker recovers from a temporarily full disk without a restart. */
@Timeout(60)
class FullDiskTest {
    @TempDir
    private Path directory;

    private @Nullable DataPathCluster started;

    @AfterEach
    void stop() {
        if (started != null) {
            started.close();
        }
    }

    private DataPathCluster cluster() {
        return Objects.requireNonNull(started);
    }

    private long end(int broker, UUID topic) throws Exception {
        return cluster()
                .broker(broker)
                .query(new PartitionKey(topic, 0), a -> a.log().logEndOffset())
                .orElse(-1L);
    }

    private long watermark(int broker, UUID topic) throws Exception {
        return cluster()
                .broker(broker)
                .query(new PartitionKey(topic, 0), a -> a.replica().highWatermark())
                .orElse(-1L);
    }

    @Test
    void followerResumesOnceSpaceIsFree() throws Exception {
        started = new DataPathCluster(directory, 2, Durability.SYNC);
        UUID topic = started.createTopic("spool", 1, List.of(1, 2), Map.of());
        Eventually.holds(() -> end(1, topic) == 0 && end(2, topic) == 0, () -> "not open");
        FaultInjectingDisk disk = started.broker(2).disk();
        disk.setFull(true);
        new FakeFollower(started, topic).write(0);
        Eventually.holds(() -> disk.rejectedWrites() > 0, () -> "broker 2 never tried to write");
        disk.setFull(false);
        Eventually.holds(() -> end(2, topic) == 1 && watermark(1, topic) == 1, () -> "broker 2 did not catch up");
    }

    @Test
    void partitionThatCouldNotBeCreatedIsCreatedOnceSpaceIsFree() throws Exception {
        started = new DataPathCluster(directory, 1, Durability.SYNC);
        FaultInjectingDisk disk = started.broker(1).disk();
        disk.setFull(true);
        UUID topic = started.createTopic("spool", 1, List.of(1), Map.of());
        Eventually.holds(() -> disk.rejectedWrites() > 0, () -> "nothing was written");
        disk.setFull(false);
        Eventually.holds(() -> end(1, topic) == 0, () -> "it stays offline");
    }
}
