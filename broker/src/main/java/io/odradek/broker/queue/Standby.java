package io.odradek.broker.queue;

import io.odradek.broker.coordinator.share.ShareCoordinator;
import io.odradek.broker.coordinator.share.ShareKey;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.queue.rules.Ledger;
import io.odradek.broker.queue.rules.ShareRules;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * A share partition on a follower, for as long as its leader asks for that: a ledger that knows the delayed records
 * from this replica's log, and what is done from the coordinator. So they stay on time when this broker comes to lead.
 * It delivers nothing and writes nothing. Confined to its shard.
 */
final class Standby {
    /** So often a leader says that it is wanted, and so often it asks what has changed. */
    static final long CALL_MS = 1_000;

    /** It ends when nobody has said so for this long. */
    private static final long LEASE_MS = 5 * CALL_MS;

    private static final int SPANS_AT_ONCE = 1_000;

    /**
     * A ledger that has followed the coordinator.
     *
     * @param mark how far
     */
    record Ready(Ledger ledger, int stateEpoch, long mark) {
        /** Brings it up to date; null if the group has begun anew meanwhile. */
        @Nullable
        Ready after(ShareState changes, long newMark, long wallMs) {
            return changes.stateEpoch() == stateEpoch && ledger.follow(changes, wallMs)
                    ? new Ready(ledger, stateEpoch, newMark)
                    : null;
        }

        static long markOf(@Nullable Ready ready) {
            return ready == null ? ShareCoordinator.NO_MARK : ready.mark;
        }
    }

    private final QueueTools tools;
    private final ShareKey key;
    private final int leaderEpoch;
    private final Runnable gone;
    private @Nullable Ready ready;
    private @Nullable Surveyor surveyor;
    private long calledMs;
    private int shownDelayed;
    private boolean asking;
    private boolean ended;

    /**
     * @param leaderEpoch in which this broker follows in sync
     * @param gone told when it has ended
     */
    Standby(QueueTools tools, ShareKey key, int leaderEpoch, Runnable gone) {
        this.tools = tools;
        this.key = key;
        this.leaderEpoch = leaderEpoch;
        this.gone = gone;
        Shard.Timer _ = tools.after(LEASE_MS, this::expire);
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    /** Its leader still wants it. */
    void called() {
        calledMs = tools.now().monotonicMs();
        if (!asking) {
            asking = true;
            tools.states().read(key, ShareCoordinator.ONLOOKER, Ready.markOf(ready), this::heard);
        }
    }

    private void heard(ShareCoordinator.Outcome outcome) {
        ShareState kept = outcome.state();
        if (ended || outcome.error() != ErrorCode.NONE || kept.startOffset() == ShareState.UNBEGUN) {
            asking = false;
            return;
        }
        if (ready == null) {
            Ledger ledger = Ledger.standingBy(kept.startOffset());
            PartitionKey partition = key.partitionKey();
            surveyor = new Surveyor(tools, partition, leaderEpoch, ledger, Surveyor.Role.STANDBY, this::go);
            ready = new Ready(ledger, kept.stateEpoch(), ShareCoordinator.NO_MARK);
        }
        follow(kept, outcome.mark());
    }

    /** A whole state is taken in by pieces; the mark counts after the last. */
    private void follow(ShareState changes, long mark) {
        if (ready == null) {
            return;
        }
        int spans = changes.records().size();
        boolean last = spans <= SPANS_AT_ONCE;
        ready = ready.after(
                changes.part(0, Math.min(spans, SPANS_AT_ONCE)),
                last ? mark : ready.mark,
                tools.now().wallMs());
        if (ready == null) {
            end();
        } else if (last) {
            asking = false;
            go();
        } else {
            Shard.Timer _ = tools.after(1, () -> follow(changes.part(SPANS_AT_ONCE, spans), mark));
        }
    }

    private void go() {
        if (!ended && ready != null && surveyor != null) {
            ShareRules rules = tools.settings().of(tools.metadata().current(), key.groupId());
            show(ready.ledger.delayedTimes());
            surveyor.go(rules);
        }
    }

    private void show(int delayed) {
        tools.figures().standingBy.addAndGet(delayed - shownDelayed);
        shownDelayed = delayed;
    }

    private void expire() {
        long leftMs = calledMs + LEASE_MS - tools.now().monotonicMs();
        if (leftMs <= 0) {
            end();
        } else if (!ended) {
            Shard.Timer _ = tools.after(leftMs, this::expire);
        }
    }

    /**
     * Ends, for this broker leads. Returns what it has, if that is of use: had another led between, the log might have
     * been truncated.
     */
    @Nullable
    Ready handOver(int newEpoch) {
        @Nullable Ready left = newEpoch == leaderEpoch + 1 ? ready : null;
        end();
        return left;
    }

    void end() {
        if (!ended) {
            ended = true;
            gone.run();
            show(0);
            if (surveyor != null) {
                surveyor.end();
            }
            ready = null;
            surveyor = null;
        }
    }
}
