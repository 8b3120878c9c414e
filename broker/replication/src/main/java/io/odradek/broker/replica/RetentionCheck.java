package io.odradek.broker.replica;

import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardIoScheduler;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Enforces retention on an event loop's leaders in one log directory. Emptying an inactive replica opens several files, which stay open until
 * an I/O thread has deleted its segments, so the check pauses for that after every few. Confined to its event loop.
 */
final class RetentionCheck {
    private static final int REPLICAS_PER_STEP = 16;

    private final ShardIoScheduler disk;
    private final Path directory;
    private Queue<AssignedPartition> remaining = new ArrayDeque<>(0);
    private boolean paused;

    RetentionCheck(ShardIoScheduler disk, Path directory) {
        this.directory = directory;
        this.disk = disk;
    }

    /** Does nothing while the previous check is still running. */
    void start(Collection<AssignedPartition> partitions) {
        if (!paused) {
            partitions.stream()
                    .filter(each ->
                            each.hosted != null && each.hosted.log().directory().startsWith(directory))
                    .forEach(remaining::add);
            step();
        }
    }

    private void step() {
        int activated = 0;
        while (activated < REPLICAS_PER_STEP && !remaining.isEmpty()) {
            AssignedPartition assigned = remaining.remove();
            @Nullable HostedPartition hosted = assigned.hosted;
            if (hosted != null && !hosted.isClosed() && hosted.enforceRetention(() -> assigned.settings.retention())) {
                activated++;
            }
        }
        paused = !remaining.isEmpty();
        if (paused) {
            disk.afterDeletions(directory, this::step);
        } else {
            remaining = new ArrayDeque<>(0);
        }
    }
}
