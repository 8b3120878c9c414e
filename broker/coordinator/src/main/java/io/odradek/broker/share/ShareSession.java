package io.odradek.broker.share;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.wire.api.ErrorCode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The share session of one member on this broker. A request tries only the partitions that had records last time or
 * have woken the session since. Confined to its event loop.
 */
final class ShareSession implements DelayedShareFetch.Session {
    private final SharePartitionContext context;
    private final SharePartitionRouter router;
    private final String group;
    private final String member;

    /** The session's partitions, each with the last error code returned for it. */
    private final Map<PartitionKey, ErrorCode> fetched = new LinkedHashMap<>();

    /** The partitions that it has ever fetched, and of which it may hold records. */
    private final Set<PartitionKey> known = new LinkedHashSet<>();

    private final Set<PartitionKey> ready = new LinkedHashSet<>();

    /** The partitions that the next fetch response lists even without records. */
    private final Set<PartitionKey> unreported = new LinkedHashSet<>();

    private int nextEpoch;
    private long usedMs;
    private BooleanSupplier connected = () -> true;
    private @Nullable DelayedShareFetch latest;

    ShareSession(SharePartitionContext context, SharePartitionRouter router, String group, String member) {
        this.context = context;
        this.router = router;
        this.group = group;
        this.member = member;
    }

    int nextEpoch() {
        return nextEpoch;
    }

    int partitions() {
        return known.size();
    }

    /** Whether its connection is closed, or it has not been used since {@code sinceMs}. */
    boolean isAbandoned(long sinceMs) {
        return !connected.getAsBoolean() || (latest == null && usedMs < sinceMs);
    }

    @SuppressWarnings("ReferenceEquality") // Requests are compared by identity.
    void serve(ShareCall call, Consumer<ShareCallResult> done) {
        completePending();
        nextEpoch = call.epoch() == Integer.MAX_VALUE ? 1 : call.epoch() + 1;
        connected = call.connected();
        if (call.epoch() == ShareCall.OPEN) {
            // The member restarts its session, and keeps its acquisition locks.
            List.copyOf(fetched.keySet()).forEach(this::removePartition);
        }
        for (PartitionKey partition : call.added()) {
            if (fetched.putIfAbsent(partition, ErrorCode.NONE) == null) {
                known.add(partition);
                unreported.add(partition);
                ready.add(partition);
            }
        }
        call.forgotten().forEach(this::removePartition);
        DelayedShareFetch[] self = new DelayedShareFetch[1];
        self[0] = new DelayedShareFetch(context, router, this, call, response -> {
            usedMs = context.now().monotonicMs();
            if (latest == self[0]) {
                latest = null;
            }
            done.accept(call.fetches() ? withUnreported(response) : response);
        });
        latest = self[0];
        self[0].begin();
    }

    private ShareCallResult withUnreported(ShareCallResult response) {
        if (unreported.isEmpty()) {
            return response;
        }
        Map<PartitionKey, AcquisitionResult> acquired = new LinkedHashMap<>(response.acquired());
        unreported.forEach(partition -> acquired.putIfAbsent(partition, AcquisitionResult.EMPTY));
        unreported.clear();
        return new ShareCallResult(response.error(), response.message(), response.acknowledged(), acquired);
    }

    private void completePending() {
        if (latest != null) {
            latest.forceComplete();
        }
    }

    private void removePartition(PartitionKey partition) {
        if (fetched.remove(partition) != null) {
            ready.remove(partition);
            unreported.remove(partition);
            leave(partition, false);
        }
    }

    /** Closes the session and releases the member's acquired records. */
    void close() {
        fetched.clear();
        ready.clear();
        completePending();
        known.forEach(partition -> leave(partition, true));
    }

    private void leave(PartitionKey partition, boolean release) {
        router.on(partition, part -> part.with(group, partition, it -> it.leave(this, release)));
    }

    @Override
    public String member() {
        return member;
    }

    @Override
    public void wake(PartitionKey partition) {
        context.shard().execute(() -> {
            ready(partition);
            if (!fetched.containsKey(partition) || latest == null || !latest.wake()) {
                router.on(partition, part -> part.wakeNext(group, partition));
            }
        });
    }

    @Override
    public List<PartitionKey> takeReady() {
        List<PartitionKey> all = List.copyOf(ready);
        ready.clear();
        return all;
    }

    @Override
    public void ready(PartitionKey partition) {
        if (fetched.containsKey(partition)) {
            ready.add(partition);
        }
    }

    @Override
    public boolean isNewError(PartitionKey partition, ErrorCode error) {
        @Nullable ErrorCode before = fetched.replace(partition, error);
        if (before == null) {
            // The partition was removed, or the session closed, while the acquisition was in flight.
            leave(partition, false);
        } else if (before != error) {
            unreported.add(partition);
        }
        return error != ErrorCode.NONE && error != before;
    }
}
