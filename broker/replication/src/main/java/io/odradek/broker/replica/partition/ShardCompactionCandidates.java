package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.disk.HungDisks;
import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which partitions of an event loop may need compaction: those that changed since their last evaluation, and
 * those that become eligible at a known time. Other partitions are not evaluated. Confined to its event loop.
 */
public final class ShardCompactionCandidates {

    /**
     * A partition that needs compaction.
     *
     * @param dirtyRatio partitions with a higher ratio go first
     */
    public record Candidate(PartitionCleaner partition, PartitionLog log, double dirtyRatio) {}

    private final Shard shard;
    private final Set<PartitionCleaner> listed = new LinkedHashSet<>();

    public ShardCompactionCandidates(Shard shard) {
        this.shard = shard;
    }

    /** Records were committed, flushed or deleted. */
    void changed(PartitionCleaner partition) {
        partition.nextCheckMs = 0;
        if (!partition.listed && partition.isEligible()) {
            partition.listed = true;
            listed.add(partition);
        }
    }

    public void configured(PartitionCleaner partition, @Nullable CleanRules rules) {
        partition.rules(rules);
        changed(partition);
    }

    /** The partitions that need compaction now. */
    public List<Candidate> candidates(HungDisks disks) {
        long now = shard.wallClockMs();
        List<Candidate> found = new ArrayList<>();
        Iterator<PartitionCleaner> each = listed.iterator();
        while (each.hasNext()) {
            PartitionCleaner partition = each.next();
            if (partition.isRunning() || partition.nextCheckMs > now || disks.isHung(partition.log())) {
                continue;
            }
            switch (partition.evaluate()) {
                case CleanPlan.Clean(long _, long _, double ratio) ->
                    found.add(new Candidate(partition, partition.log(), ratio));
                case CleanPlan.NotYet(long againAtMs) -> {
                    partition.nextCheckMs = againAtMs;
                    if (againAtMs == CleanPlan.NEVER) {
                        partition.listed = false;
                        each.remove();
                    }
                }
            }
        }
        return found;
    }

    public void start(PartitionCleaner partition, CleanerSettings settings, Runnable ended) {
        partition.start(settings, ended);
    }
}
