package io.odradek.sim;

import io.odradek.raft.sim.Scheduler;
import java.util.ArrayDeque;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The most recent events of a run with their virtual times, and a hash of all its events for the determinism check. */
final class EventTrace {
    private static final int EVENTS_MAX = 200;

    private final Scheduler scheduler;
    private final ArrayDeque<String> last = new ArrayDeque<>();
    private final boolean verbose;
    private long hash = 17;

    EventTrace(Scheduler scheduler, boolean verbose) {
        this.scheduler = scheduler;
        this.verbose = verbose;
    }

    void note(String event) {
        String line = "%9.3f s  %s".formatted(scheduler.nowNanos() / 1e9, event);
        hash = hash * 31 + line.hashCode();
        last.add(line);
        if (last.size() > EVENTS_MAX) {
            last.poll();
        }
        if (verbose) {
            System.out.println(line);
        }
    }

    /** Prints an event in verbose mode only, without recording it. */
    void detail(Supplier<String> event) {
        if (verbose) {
            System.out.printf("%9.3f s      %s%n", scheduler.nowNanos() / 1e9, event.get());
        }
    }

    /** Adds a value to the hash without recording an event. */
    void mix(long fact) {
        hash = hash * 31 + fact;
    }

    long hash() {
        return hash;
    }

    @Override
    public String toString() {
        return last.stream().collect(Collectors.joining("\n"));
    }
}
