package io.odradek.tools.balance.run;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Json;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. The latest run, its traces, and a lease that lets one balancer act at a time.
 *
 * <p>Every entry names its writer and an epoch. The first writer of a higher epoch holds the lease, and entries of
 * anybody else do not count. A holder that is silent for {@link #LEASE_MS}, by the clock of who waits, is taken for dead.
 */
public final class BalanceJournal {
    public static final String TOPIC = "__balance_journal";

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

    /** @param ownerId a name that no other balancer has */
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

    /** Whether a run is under way, or has died and left something behind. */
    public boolean needsCleanup() {
        return run().filter(r -> r.state() == BalanceRun.State.RUNNING).isPresent() || !inFlight.equals(InFlightChanges.NONE);
    }

    /** Whether somebody else holds the lease and lives; finding out takes up to {@link #LEASE_MS}. */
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

    /** @param preempt whether a living holder is asked to stop */
    void acquire(boolean preempt) {
        long end = clock.nowMs() + HANDOVER_MS;
        while (hasLiveHolder()) {
            if (!preempt || clock.nowMs() > end) {
                throw new CommandException("Another balancer is at work: watch it with --status, or end it with --stop.");
            }
            if (!stopRequested) {
                append("stop", epoch, true);
            }
        }
        append("lease", epoch + 1, true);
        requireLease();
    }

    /** To be called at least every few seconds; returns whether somebody asks for the run to stop. */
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
        write("run", BalanceJournalJson.of(next));
    }

    void save(InFlightChanges next) {
        write("traces", BalanceJournalJson.of(next));
    }

    /** Fails unless the lease is still this balancer's. */
    void requireLease() {
        read();
        if (!holder.equals(ownerId)) {
            throw new CommandException("Another balancer has taken over: watch it with --status.");
        }
    }

    private void write(String key, Object value) {
        requireLease();
        append(key, epoch, value);
        requireLease();
    }

    private void append(String key, long inEpoch, Object value) {
        log.append(new BalanceJournalLog.Entry(key, Json.write(Json.object("epoch", inEpoch, "by", ownerId, "value", value))));
        writtenAtMs = clock.nowMs();
    }

    private void read() {
        for (BalanceJournalLog.Entry entry : log.poll()) {
            try {
                apply(entry.key(), BalanceJournalJson.object(Json.parse(entry.json())));
            } catch (CommandException | IllegalArgumentException _) {
                // No balancer wrote it. All readers pass over it alike.
            }
        }
    }

    private void apply(String key, Map<?, ?> entry) {
        long entryEpoch = BalanceJournalJson.number(entry, "epoch");
        String writer = BalanceJournalJson.text(entry, "by");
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
                case "lease" -> held = entry.get("value") instanceof Boolean taken && taken;
                case "run" -> run = BalanceJournalJson.run(BalanceJournalJson.object(entry.get("value")));
                case "traces" -> inFlight = BalanceJournalJson.inFlightChanges(BalanceJournalJson.object(entry.get("value")));
                default -> {} // Of a later version.
            }
        }
    }
}
