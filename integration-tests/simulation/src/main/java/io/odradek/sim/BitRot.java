package io.odradek.sim;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.sim.check.ReplicaInspector;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Flips bits of committed records while their broker runs, so that repairs meet appends. It leaves batch headers to the
 * {@link FaultyDiskInjector}, on whose host it acts. The partition is read only at the end of the run, because a broker
 * does not verify its recent records when it serves them from the page cache.
 */
final class BitRot {
    static final SimPartition PARTITION = new SimPartition("rotting", 0);

    private static final long INTERVAL_NANOS_MAX = 3_000_000_000L;

    private final SimEnvironment world;
    private final SimHost host;
    private final SplittableRandom random;

    BitRot(SimEnvironment world, SimHost host, SplittableRandom random) {
        this.world = world;
        this.host = host;
        this.random = random;
    }

    void schedule(long durationNanos) {
        for (long at = 0; at < durationNanos; at += random.nextLong(INTERVAL_NANOS_MAX)) {
            world.scheduler()
                    .after(
                            at,
                            () -> ReplicaInspector.each(List.of(host), (_, replica) -> {
                                if (replica.topic().equals(PARTITION.topic())) {
                                    flip(replica);
                                }
                            }));
        }
    }

    static boolean isRepaired(List<SimHost> hosts) {
        boolean[] valid = {true};
        ReplicaInspector.each(hosts, (host, replica) -> {
            if (replica.topic().equals(PARTITION.topic())) {
                valid[0] &= ReplicaInspector.hasValidChecksums(host, replica);
            }
        });
        return valid[0];
    }

    /** How long a pass of the scrubber may take: it opens, finds and reads each segment, one after the other. */
    static long scrubNanos(List<SimHost> hosts, long ioNanosMax) {
        int segments = hosts.stream()
                .mapToInt(host -> ReplicaInspector.segments(host, hosts))
                .max()
                .orElse(0);
        return 3L * segments * ioNanosMax;
    }

    private void flip(PartitionAccess replica) {
        long committed = replica.replica().highWatermark();
        Path segment =
                SegmentFiles.of(replica.log().directory(), replica.log().segmentBase(committed - 1), SegmentFiles.LOG);
        List<Integer> bounds = new ArrayList<>(List.of(0));
        var batches = new BatchCursor(host.disk().peek(segment));
        while (batches.next() && batches.view().nextOffset() <= committed) {
            bounds.add(batches.position());
        }
        if (bounds.size() > 1) {
            int batch = random.nextInt(bounds.size() - 1);
            int position = random.nextInt(bounds.get(batch) + BatchFormat.RECORDS, bounds.get(batch + 1));
            world.note("node %d: a bit flips at position %d of %s".formatted(host.id(), position, segment));
            host.flipBit(segment, bounds.get(batch), (long) position * Byte.SIZE + random.nextInt(Byte.SIZE));
        }
    }
}
