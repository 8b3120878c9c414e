package io.odradek.sim.check;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.sim.node.SimHost;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Checks, at the end of a run, that any two replicas have identical batches below the lower of their high watermarks.
 * What a replica has deleted locally is taken from the bucket, and where the tiers overlap they must agree as well.
 */
public final class LogsAgree implements ClusterChecker {
    private record Log(SimHost host, PartitionAccess replica) {}

    private final Predicate<String> skipped;

    public LogsAgree() {
        this(_ -> false);
    }

    /** @param skipped topics whose replicas differ through compaction and retention, and have another checker */
    public LogsAgree(Predicate<String> skipped) {
        this.skipped = skipped;
    }

    @Override
    public void finished(List<SimHost> hosts) {
        Map<PartitionKey, Log> first = new HashMap<>();
        ReplicaInspector.each(hosts, (host, replica) -> {
            Log other = first.putIfAbsent(replica.key(), new Log(host, replica));
            if (other != null && !skipped.test(replica.topic())) {
                compare(other, new Log(host, replica));
            }
            if (replica.tier() != null && !skipped.test(replica.topic())) {
                compareTiers(host, replica);
            }
        });
    }

    private static void compare(Log a, Log b) {
        long end = Math.min(
                a.replica.replica().highWatermark(), b.replica.replica().highWatermark());
        if (a.replica.topic().startsWith("__")) {
            requireLastValues(a, b, end);
            requireLastValues(b, a, end);
            return;
        }
        requireEqual(
                "below offset %d of %s, node %d and node %d".formatted(end, a.replica, a.host.id(), b.host.id()),
                ReplicaInspector.read(a.host, a.replica, end),
                ReplicaInspector.read(b.host, b.replica, end));
    }

    private static void compareTiers(SimHost host, PartitionAccess replica) {
        long end = replica.replica().highWatermark();
        requireEqual(
                "below offset %d of %s, node %d and the bucket".formatted(end, replica, host.id()),
                ReplicaInspector.read(host, replica, end),
                ReplicaInspector.readRemoteFirst(host, replica, end));
    }

    private static void requireEqual(String copies, List<LogChunk> first, List<LogChunk> second) {
        List<ReplicaInspector.BatchIdentity> left = ReplicaInspector.batches(first);
        List<ReplicaInspector.BatchIdentity> right = ReplicaInspector.batches(second);
        for (int i = 0; i < Math.max(left.size(), right.size()); i++) {
            ReplicaInspector.BatchIdentity l = i < left.size() ? left.get(i) : null;
            ReplicaInspector.BatchIdentity r = i < right.size() ? right.get(i) : null;
            if (l == null || !l.equals(r)) {
                throw new Violation(LogsAgree.class, "%s have %s and %s".formatted(copies, l, r));
            }
        }
    }

    /** Each replica compacts its log independently, so only the last value of each key must match. */
    private static void requireLastValues(Log a, Log b, long end) {
        Map<ByteBuffer, ReplicaInspector.LastValue> there = ReplicaInspector.lastValues(b.replica);
        ReplicaInspector.lastValues(a.replica).forEach((key, last) -> {
            ReplicaInspector.LastValue other = there.get(key);
            boolean same = last.offset() >= end
                    || last.isTombstone()
                    || (other != null && (other.offset() >= end || other.equals(last)));
            if (!same) {
                throw new Violation(
                        LogsAgree.class,
                        "below offset %d of %s-%d, node %d has %s for a key for which node %d has %s"
                                .formatted(
                                        end,
                                        a.replica.topic(),
                                        a.replica.key().partition(),
                                        a.host.id(),
                                        last,
                                        b.host.id(),
                                        other));
            }
        });
    }
}
