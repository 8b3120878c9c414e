package io.odradek.tools.balance.run;

import io.odradek.tools.cli.Failure;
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
public final class Journal {
    public static final String TOPIC = "__balance_journal";

    static final long LEASE_MS = 10_000;
    private static final long RENEWAL_MS = 1_000;
    private static final long HANDOVER_MS = 120_000;

    private final JournalLog log;
    private final Time time;
    private final String me;

    private long epoch;
    private String holder = "";
    private boolean held;
    private boolean stopWanted;
    private long signsOfLife;
    private long writtenAtMs;
    private @Nullable Run run;
    private Traces traces = Traces.NONE;

    /** @param me a name that no other balancer has */
    public Journal(JournalLog log, Time time, String me) {
        this.log = log;
        this.time = time;
        this.me = me;
    }

    public Optional<Run> run() {
        read();
        return Optional.ofNullable(run);
    }

    Traces traces() {
        return traces;
    }

    /** Whether a run is under way, or has died and left something behind. */
    public boolean isUnsettled() {
        return run().filter(r -> r.state() == Run.State.RUNNING).isPresent() || !traces.equals(Traces.NONE);
    }

    /** Whether somebody else holds the lease and lives; finding out takes up to {@link #LEASE_MS}. */
    public boolean isDriven() {
        read();
        long seen = signsOfLife;
        long end = time.nowMs() + LEASE_MS;
        while (isForeign() && signsOfLife == seen && time.nowMs() < end) {
            time.sleep(200);
            read();
        }
        return isForeign() && signsOfLife != seen;
    }

    boolean isForeign() {
        return held && !holder.equals(me);
    }

    /** @param insist whether a living holder is asked to stop */
    void acquire(boolean insist) {
        long end = time.nowMs() + HANDOVER_MS;
        while (isDriven()) {
            if (!insist || time.nowMs() > end) {
                throw new Failure("Another balancer is at work: watch it with --status, or end it with --stop.");
            }
            if (!stopWanted) {
                append("stop", epoch, true);
            }
        }
        append("lease", epoch + 1, true);
        confirm();
    }

    /** To be called at least every few seconds; returns whether somebody asks for the run to stop. */
    boolean renew() {
        if (time.nowMs() - writtenAtMs >= RENEWAL_MS) {
            write("lease", true);
        }
        return stopWanted;
    }

    boolean isStopWanted() {
        return stopWanted;
    }

    void release() {
        confirm();
        append("lease", epoch, false);
    }

    void note(Run next) {
        write("run", JournalJson.of(next));
    }

    void note(Traces next) {
        write("traces", JournalJson.of(next));
    }

    /** Fails unless the lease is still this balancer's. */
    void confirm() {
        read();
        if (!holder.equals(me)) {
            throw new Failure("Another balancer has taken over: watch it with --status.");
        }
    }

    private void write(String key, Object value) {
        confirm();
        append(key, epoch, value);
        confirm();
    }

    private void append(String key, long inEpoch, Object value) {
        log.append(new JournalLog.Entry(key, Json.write(Json.object("epoch", inEpoch, "by", me, "value", value))));
        writtenAtMs = time.nowMs();
    }

    private void read() {
        for (JournalLog.Entry entry : log.news()) {
            try {
                apply(entry.key(), JournalJson.object(Json.parse(entry.json())));
            } catch (Failure | IllegalArgumentException _) {
                // No balancer wrote it. All readers pass over it alike.
            }
        }
    }

    private void apply(String key, Map<?, ?> entry) {
        long itsEpoch = JournalJson.number(entry, "epoch");
        String writer = JournalJson.text(entry, "by");
        if (key.equals("stop")) {
            stopWanted |= itsEpoch == epoch;
            return;
        }
        if (itsEpoch > epoch) {
            epoch = itsEpoch;
            holder = writer;
            stopWanted = false;
        }
        if (itsEpoch == epoch && writer.equals(holder)) {
            signsOfLife++;
            switch (key) {
                case "lease" -> held = entry.get("value") instanceof Boolean taken && taken;
                case "run" -> run = JournalJson.run(JournalJson.object(entry.get("value")));
                case "traces" -> traces = JournalJson.traces(JournalJson.object(entry.get("value")));
                default -> {} // Of a later version.
            }
        }
    }
}
