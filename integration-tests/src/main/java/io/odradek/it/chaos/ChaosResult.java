package io.odradek.it.chaos;

import io.odradek.it.chaos.fault.FaultRecord;
import io.odradek.it.chaos.fault.HealthPoller;
import io.odradek.it.history.Anomaly;
import io.odradek.it.history.History;
import java.util.List;

/**
 * All that is known of a run when it is over.
 *
 * @param command repeats it
 * @param cluster what ran, in words
 * @param unavailableFaults faults that were impossible here, in words
 * @param crashes nodes that ended by themselves, in words
 * @param diskFullCrashes those that did so while their own disk was full, which costs a combined
 *     node its metadata log, and is no failure of the run
 * @param blockedLoops what nodes logged of event loops that waited for something
 * @param unfinished what was to be reached at the end and was not, in words
 */
record ChaosResult(
        long seed,
        String command,
        String cluster,
        List<String> unavailableFaults,
        List<String> logs,
        long startNanos,
        long endNanos,
        List<FaultRecord> faults,
        List<String> crashes,
        List<String> diskFullCrashes,
        List<String> blockedLoops,
        History history,
        int topicsCreated,
        List<Anomaly> anomalies,
        List<String> unfinished,
        HealthPoller poller) {
    boolean passed() {
        return unfinished.isEmpty() && guaranteesHeld();
    }

    /**
     * 0 when all is well, 1 when a promise was broken, 3 when only the end did not come in time.
     */
    int exitStatus() {
        if (passed()) {
            return 0;
        }
        return guaranteesHeld() ? 3 : 1;
    }

    private boolean guaranteesHeld() {
        return anomalies.isEmpty() && crashes.isEmpty() && blockedLoops.isEmpty();
    }

    /** Seconds since the beginning. */
    double seconds(long nanos) {
        return (nanos - startNanos) / 1e9;
    }
}
