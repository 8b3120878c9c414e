package io.odradek.tools.balance.run;

import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Json;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The balancer's persistent state: the latest run, its in-flight changes, and a lease that lets only one balancer act
 * at a time. Confined to one thread.
 *
 * <p>Every entry carries its writer and an epoch. The first writer of a higher epoch holds the lease, and entries of
 * other writers are ignored. A holder that writes nothing for {@link #LEASE_MS}, by the waiting balancer's clock, is
 * considered dead.
 */
public final class BalanceJournal {
    public static final String TOPIC = ReservedTopics.BALANCE_JOURNAL;

    static final long LEASE_MS = 10_000;
    private static final long RENEWAL_MS = 1_000;
    private static final long HANDOVER_MS = 120_000;

    private final BalanceJournalLog log;
    private final BalancerClock clock;
    private final String ownerId;

    private long epoch;
    private String holder = "";
    private boolean held;
    private boolean stopRequested;
    private long holderWrites;
    private long writtenAtMs;
    private @Nullable BalanceRun run;
    private InFlightChanges inFlight = InFlightChanges.NONE;

    /**
     * @param ownerId an id that is unique among balancers
     */
    public BalanceJournal(BalanceJournalLog log, BalancerClock clock, String ownerId) {
        this.log = log;
        this.clock = clock;
        this.ownerId = ownerId;
    }

    public Optional<BalanceRun> run() {
        read();
        return Optional.ofNullable(run);
    }

    InFlightChanges inFlight() {
        return inFlight;
    }

    /** Whether a run is in progress, or has crashed and left changes behind. */
    public boolean needsCleanup() {
        return run().filter(r -> r.state() == BalanceRun.State.RUNNING).isPresent()
                || !inFlight.equals(InFlightChanges.NONE);
    }

    /** Whether another balancer holds the lease and is alive. Blocks for up to {@link #LEASE_MS}. */
    public boolean hasLiveHolder() {
        read();
        long seen = holderWrites;
        long end = clock.nowMs() + LEASE_MS;
        while (isHeldByOther() && holderWrites == seen && clock.nowMs() < end) {
            clock.sleep(200);
            read();
        }
        return isHeldByOther() && holderWrites != seen;
    }

    boolean isHeldByOther() {
        return held && !holder.equals(ownerId);
    }

    /**
     * @param preempt whether to ask a live holder to stop
     */
    void acquire(boolean preempt) {
        long end = clock.nowMs() + HANDOVER_MS;
        while (hasLiveHolder()) {
            if (!preempt || clock.nowMs() > end) {
                throw new CommandException(
                        "Another balancer is running: watch it with --status, or end it with --stop.");
            }
            if (!stopRequested) {
                append("stop", epoch, true);
            }
        }
        append("lease", epoch + 1, true);
        requireLease();
    }

    /** Must be called at least every few seconds; returns whether a stop was requested. */
    boolean renew() {
        if (clock.nowMs() - writtenAtMs >= RENEWAL_MS) {
            write("lease", true);
        }
        return stopRequested;
    }

    boolean isStopRequested() {
        return stopRequested;
    }

    void release() {
        requireLease();
        append("lease", epoch, false);
    }

    void save(BalanceRun next) {
        write("run", new BalanceJournalJson.Run(next));
    }

    void save(InFlightChanges next) {
        write("traces", new BalanceJournalJson.Changes(next));
    }

    /** Fails unless this balancer still holds the lease. */
    void requireLease() {
        read();
        if (!holder.equals(ownerId)) {
            throw new CommandException("Another balancer has taken over the lease: watch it with --status.");
        }
    }

    private void write(String key, Object value) {
        requireLease();
        append(key, epoch, value);
        requireLease();
    }

    private void append(String key, long inEpoch, Object value) {
        log.append(new BalanceJournalLog.Entry(key, Json.write(new BalanceJournalJson.Entry(inEpoch, ownerId, value))));
        writtenAtMs = clock.nowMs();
    }

    private void read() {
        for (BalanceJournalLog.Entry entry : log.poll()) {
            try {
                Optional.ofNullable(Json.read(entry.json(), BalanceJournalJson.Entry.class))
                        .ifPresent(read -> apply(entry.key(), read));
            } catch (CommandException | IllegalArgumentException _) {
                // Not written by a balancer. All readers skip it, so they agree on the state.
            }
        }
    }

    private void apply(String key, BalanceJournalJson.Entry entry) {
        long entryEpoch = entry.epoch();
        String writer = entry.by();
        if (key.equals("stop")) {
            stopRequested |= entryEpoch == epoch;
            return;
        }
        if (entryEpoch > epoch) {
            epoch = entryEpoch;
            holder = writer;
            stopRequested = false;
        }
        if (entryEpoch == epoch && writer.equals(holder)) {
            holderWrites++;
            switch (key) {
                case "lease" -> held = entry.value() instanceof Boolean taken && taken;
                case "run" -> run = entry.as(BalanceJournalJson.Run.class).load();
                case "traces" ->
                    inFlight = entry.as(BalanceJournalJson.Changes.class).load();
                default -> {} // A key from a later version.
            }
        }
    }
}
