package io.odradek.iceberg.upkeep;

import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.Table;
import org.apache.iceberg.util.SnapshotUtil;

/**
 * Expires the snapshots beyond an age or a number, and deletes the files that only they have. Every commit writes the list of
 * snapshots again, so their number needs a limit. Tags, and the table's own minimum, still apply.
 */
public record SnapshotExpiry(long retentionMs, int retentionCount) {
    public void run(Table table, long nowMs) {
        List<Long> times = new ArrayList<>();
        SnapshotUtil.currentAncestors(table).forEach(snapshot -> times.add(snapshot.timestampMillis()));
        long keptFromMs =
                Math.max(nowMs - retentionMs, times.size() > retentionCount ? times.get(retentionCount - 1) : 0);
        if (times.size() > 1 && times.getLast() < keptFromMs) {
            table.expireSnapshots().expireOlderThan(keptFromMs).commit();
        }
    }
}
