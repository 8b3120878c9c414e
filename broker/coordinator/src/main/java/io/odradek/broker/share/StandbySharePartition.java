package io.odradek.broker.share;

import io.odradek.broker.coordinator.share.ShareCoordinator;
import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.share.rules.InFlightRecords;
import io.odradek.broker.share.rules.ShareGroupConfig;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * A warm copy of a share partition on a follower, kept while the leader renews it. It learns the delayed records from
 * the local log and the delivery state from the share coordinator, so that delayed records stay on time when this
 * broker becomes the leader. It delivers nothing and writes nothing. Confined to its event loop.
 */
final class StandbySharePartition {
    /** The interval at which the leader renews the standby, and the standby reads state changes. */
    static final long RENEW_INTERVAL_MS = 1_000;

    /** The standby closes if it is not renewed for this long. */
    private static final long LEASE_MS = 5 * RENEW_INTERVAL_MS;

    private static final int SPANS_PER_SLICE = 1_000;

    /**
     * The in-flight records, kept in step with the coordinator.
     *
     * @param version the state version that they reflect
     */
    record StandbyState(InFlightRecords inFlight, int stateEpoch, long version) {
        /** Applies the changes; null if the group's offsets were reset meanwhile. */
        @Nullable
        StandbyState after(ShareState changes, long newVersion, long wallMs) {
            return changes.stateEpoch() == stateEpoch && inFlight.follow(changes, wallMs)
                    ? new StandbyState(inFlight, stateEpoch, newVersion)
                    : null;
        }

        static long versionOf(@Nullable StandbyState standbyState) {
            return standbyState == null ? ShareCoordinator.NO_VERSION : standbyState.version;
        }
    }

    private final SharePartitionContext context;
    private final SharePartitionKey key;
    private final int leaderEpoch;
    private final Runnable onClose;
    private @Nullable StandbyState standbyState;
    private @Nullable ReadAheadScanner scanner;
    private long renewedMs;
    private int reportedDelayed;
    private boolean readInFlight;
    private boolean ended;

    /**
     * @param leaderEpoch the epoch in which this broker follows in sync
     * @param onClose called when it has closed
     */
    StandbySharePartition(SharePartitionContext context, SharePartitionKey key, int leaderEpoch, Runnable onClose) {
        this.context = context;
        this.key = key;
        this.leaderEpoch = leaderEpoch;
        this.onClose = onClose;
        Shard.Timer _ = context.after(LEASE_MS, this::expire);
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    /** Renews the lease, and reads the state changes. */
    void renew() {
        renewedMs = context.now().monotonicMs();
        if (!readInFlight) {
            readInFlight = true;
            context.states()
                    .read(key, ShareCoordinator.READ_ONLY_EPOCH, StandbyState.versionOf(standbyState), this::onState);
        }
    }

    private void onState(ShareCoordinator.Outcome outcome) {
        ShareState stored = outcome.state();
        if (ended || outcome.error() != ErrorCode.NONE || stored.startOffset() == ShareState.UNINITIALIZED) {
            readInFlight = false;
            return;
        }
        if (standbyState == null) {
            InFlightRecords inFlight = InFlightRecords.forStandby(stored.startOffset());
            PartitionKey partition = key.partitionKey();
            scanner = new ReadAheadScanner(
                    context, partition, leaderEpoch, inFlight, ReadAheadScanner.Role.STANDBY, this::scan);
            standbyState = new StandbyState(inFlight, stored.stateEpoch(), ShareCoordinator.NO_VERSION);
        }
        follow(stored, outcome.version());
    }

    /** A large state is applied in slices; its version takes effect after the last. */
    private void follow(ShareState changes, long version) {
        if (standbyState == null) {
            return;
        }
        int spans = changes.records().size();
        boolean last = spans <= SPANS_PER_SLICE;
        standbyState = standbyState.after(
                changes.part(0, Math.min(spans, SPANS_PER_SLICE)),
                last ? version : standbyState.version,
                context.now().wallMs());
        if (standbyState == null) {
            end();
        } else if (last) {
            readInFlight = false;
            scan();
        } else {
            Shard.Timer _ = context.after(1, () -> follow(changes.part(SPANS_PER_SLICE, spans), version));
        }
    }

    private void scan() {
        if (!ended && standbyState != null && scanner != null) {
            ShareGroupConfig rules = context.settings().of(context.metadata().current(), key.groupId());
            updateGauge(standbyState.inFlight.delayedTimes());
            scanner.maybeScan(rules);
        }
    }

    private void updateGauge(int delayed) {
        context.stats().standbyDelayed.addAndGet(delayed - reportedDelayed);
        reportedDelayed = delayed;
    }

    private void expire() {
        long leftMs = renewedMs + LEASE_MS - context.now().monotonicMs();
        if (leftMs <= 0) {
            end();
        } else if (!ended) {
            Shard.Timer _ = context.after(leftMs, this::expire);
        }
    }

    /**
     * Closes the standby because this broker is now the leader. Returns its state only if no other leader came between,
     * which might have truncated the log.
     */
    @Nullable
    StandbyState handOver(int newEpoch) {
        @Nullable StandbyState state = newEpoch == leaderEpoch + 1 ? standbyState : null;
        end();
        return state;
    }

    void end() {
        if (!ended) {
            ended = true;
            onClose.run();
            updateGauge(0);
            if (scanner != null) {
                scanner.end();
            }
            standbyState = null;
            scanner = null;
        }
    }
}
