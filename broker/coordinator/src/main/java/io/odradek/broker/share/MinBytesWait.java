package io.odradek.broker.share;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.shard.Shard;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Delays a ShareFetch until its partitions together have MinBytes available. It acquires nothing, so no lock runs down
 * and other members can take the records meanwhile. Confined to the session's event loop.
 */
final class MinBytesWait {
    /** Reported for a partition for which waiting gains nothing. */
    static final int ENOUGH = Integer.MAX_VALUE;

    private final Shard shard;
    private final SharePartitionRouter router;
    private final DelayedShareFetch.Session session;
    private final ShareCall call;
    private final Predicate<PartitionKey> readable;
    private final Runnable satisfied;
    private final Map<PartitionKey, Integer> available = new LinkedHashMap<>();
    private long totalBytes;
    private boolean ended;

    /** @param satisfied has to call {@link #end} */
    MinBytesWait(
            Shard shard,
            SharePartitionRouter router,
            DelayedShareFetch.Session session,
            ShareCall call,
            Predicate<PartitionKey> readable,
            Runnable satisfied) {
        this.shard = shard;
        this.router = router;
        this.session = session;
        this.call = call;
        this.readable = readable;
        this.satisfied = satisfied;
    }

    /** Measures the partitions that have changed. */
    void measure() {
        for (PartitionKey partition : session.takeReady()) {
            available.putIfAbsent(partition, 0);
            boolean refused = !readable.test(partition);
            router.on(partition, part -> {
                int bytes = refused ? ENOUGH : part.availableBytes(call.group(), partition, session, call.minBytes());
                shard.execute(() -> measured(partition, bytes));
            });
        }
    }

    private void measured(PartitionKey partition, int bytes) {
        totalBytes += bytes - available.getOrDefault(partition, 0);
        available.put(partition, bytes);
        if (!ended && totalBytes >= call.minBytes()) {
            satisfied.run();
        }
    }

    /** Returns the partitions to the session. */
    void end() {
        ended = true;
        available.keySet().forEach(session::ready);
    }
}
