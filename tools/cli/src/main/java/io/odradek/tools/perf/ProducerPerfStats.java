package io.odradek.tools.perf;

import io.odradek.tools.cli.Launcher;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the outcome and latency of every sent record, and prints the progress and summary lines. Thread-safe, because
 * callbacks run on the producer's I/O thread.
 */
final class ProducerPerfStats {
    private final PrintWriter out;
    private final PrintWriter err;
    private final long intervalMs;
    private final long warmup;
    private final LongSupplier clockMs;

    private final PerfSummary all;
    private ThroughputCounter interval;
    private @Nullable PerfSummary steady;
    private boolean steadyShown;
    private long failed;

    /**
     * @param warmup the number of initial records excluded from the steady-state summary; 0 for no such summary
     */
    ProducerPerfStats(PrintWriter out, PrintWriter err, long intervalMs, long warmup, LongSupplier clockMs) {
        this.out = out;
        this.err = err;
        this.intervalMs = intervalMs;
        this.warmup = warmup;
        this.clockMs = clockMs;
        this.all = new PerfSummary(nowMs());
        this.interval = new ThroughputCounter(nowMs());
    }

    /** The clock for latency measurements. */
    long nowMs() {
        return clockMs.getAsLong();
    }

    synchronized void written(long size, long sentMs) {
        long nowMs = nowMs();
        long latencyMs = nowMs - sentMs;
        if (warmup > 0 && all.records() == warmup) {
            steady = new PerfSummary(sentMs);
            interval = new ThroughputCounter(nowMs);
        }
        all.add(size, latencyMs);
        interval.add(size, latencyMs);
        if (steady != null) {
            steady.add(size, latencyMs);
        }
        if (interval.ageMs(nowMs) >= intervalMs) {
            if (steady != null && !steadyShown) {
                steadyShown = true;
                out.println("In steady state.");
            }
            out.println(line(interval, nowMs));
            interval = new ThroughputCounter(nowMs);
        }
    }

    /** Prints the first failure, and only counts the others. */
    synchronized void failed(Exception e) {
        if (failed == 0) {
            err.println(Launcher.errorMessage(e));
        }
        failed++;
    }

    /** Whether a record has failed and none has succeeded. */
    synchronized boolean hasOnlyFailures() {
        return failed > 0 && all.records() == 0;
    }

    /** Prints the summary, and returns whether every record was written. */
    synchronized boolean end() {
        long nowMs = nowMs();
        if (all.records() > 0 || failed == 0) {
            out.println(all.line("", nowMs));
        }
        if (steady != null) {
            out.println(steady.line("steady state ", nowMs));
        }
        if (failed > 0 && all.records() > 0) {
            err.printf("%d records were not written.%n", failed);
        }
        return failed == 0;
    }

    private static String line(ThroughputCounter counter, long nowMs) {
        return String.format(
                Locale.ROOT,
                "%d records sent, %.1f records/sec (%.2f MB/sec), %.1f ms avg latency, %.1f ms max latency.",
                counter.records(),
                counter.recordsPerSecond(nowMs),
                counter.megabytesPerSecond(nowMs),
                counter.averageMs(),
                counter.maxMs());
    }
}
