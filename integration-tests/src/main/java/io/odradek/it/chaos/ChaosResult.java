package io.odradek.it.chaos;

import io.odradek.it.chaos.fault.FaultRecord;
import io.odradek.it.chaos.fault.HealthPoller;
import io.odradek.it.chaos.leaders.LeaderHistoryCheck;
import io.odradek.it.history.Anomaly;
import io.odradek.it.history.History;
import java.util.List;

/**
 * The result of a finished chaos run.
 *
 * @param command the command line that repeats the run
 * @param cluster a description of the cluster
 * @param unavailableFaults descriptions of the faults that could not be injected here
 * @param crashes descriptions of nodes that exited without being killed
 * @param diskFullCrashes nodes that exited while their own disk was full. A combined node cannot write its
 *     metadata log then, so this does not fail the run
 * @param blockedLoops the nodes' log reports of blocked event loops
 * @param leaderHistory whether the event history explains the leader changes that clients saw
 * @param unfinished descriptions of the end conditions that were not reached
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
        LeaderHistoryCheck.Verdict leaderHistory,
        List<String> unfinished,
        HealthPoller poller) {
    boolean passed() {
        return unfinished.isEmpty() && guaranteesHeld();
    }

    /** 0 on success, 1 if a guarantee was violated, 3 if only the end conditions were not reached in time. */
    int exitStatus() {
        if (passed()) {
            return 0;
        }
        return guaranteesHeld() ? 3 : 1;
    }

    private boolean guaranteesHeld() {
        return anomalies.isEmpty()
                && crashes.isEmpty()
                && blockedLoops.isEmpty()
                && leaderHistory.violations().isEmpty();
    }

    /** Seconds since the start of the run. */
    double seconds(long nanos) {
        return (nanos - startNanos) / 1e9;
    }
}
