package io.odradek.broker.queue;

import io.odradek.broker.net.TopicPermissions;
import io.odradek.broker.queue.rules.Acknowledgement;
import io.odradek.broker.replica.rules.PartitionKey;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * A ShareFetch or a ShareAcknowledge.
 *
 * @param epoch of the session: {@link #OPEN}, {@link #CLOSE}, or one more than the last
 * @param acknowledgements by partition
 * @param added the partitions to fetch from, from now on
 * @param forgotten those not to fetch from any more
 * @param connected whether its connection is still there; from any thread
 * @param minBytes nothing is acquired until so much is available, or {@code waitMs} has passed
 */
public record ShareCall(
        String group,
        String member,
        int epoch,
        Map<PartitionKey, List<Acknowledgement>> acknowledgements,
        List<PartitionKey> added,
        List<PartitionKey> forgotten,
        AcquireLimits limits,
        int waitMs,
        TopicPermissions rights,
        BooleanSupplier connected,
        int minBytes) {
    /** One that is complete with its first record. */
    public ShareCall(
            String group,
            String member,
            int epoch,
            Map<PartitionKey, List<Acknowledgement>> acknowledgements,
            List<PartitionKey> added,
            List<PartitionKey> forgotten,
            AcquireLimits limits,
            int waitMs,
            TopicPermissions rights,
            BooleanSupplier connected) {
        this(group, member, epoch, acknowledgements, added, forgotten, limits, waitMs, rights, connected, 1);
    }

    boolean fetches() {
        return !limits.isExhausted() && epoch != CLOSE;
    }

    public static final int OPEN = 0;
    public static final int CLOSE = -1;
}
