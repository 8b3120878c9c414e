package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.sim.mixed.client.MixedPlan;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.plant.PlantedBug;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Verifies that each planted bug's scenario passes without the bug, and that the expected checker detects it. Both hold for any seed. */
@VirtualTime
final class PlantedBugsTest {
    private static final int SEEDS = 3;

    /** @param symptom a part of the checker's message */
    private record Scenario(Consumer<CheckedCluster> script, String checker, String symptom) {}

    private static Scenario scenario(PlantedBug bug) {
        return switch (bug) {
            case LOG_NOT_SYNCED -> losesRecords(ReplicaScenarios::powerCutWithoutJournal);
            case JOURNAL_NOT_SYNCED -> losesRecords(ReplicaScenarios::powerCut);
            case FOLLOWER_CLAIMS_FLUSHED -> losesRecords(ReplicaScenarios::powerCutWithSlowFollower);
            case TRUNCATION_SKIPPED ->
                new Scenario(ReplicaScenarios::divergentLeaderReturns, "ChecksumsAgree", "differs from");
            case WATERMARK_FORGED -> losesRecords(ReplicaScenarios::failoverWithLaggingFollower);
            case STALE_EPOCH_ACCEPTED ->
                new Scenario(ReplicaScenarios::oneFollowerCatchesUp, "Convergence", "rejoins the ISR");
            case ISR_NOT_CHECKED -> losesRecords(ReplicaScenarios::oneFollowerCatchesUp);
            case EPOCHS_NOT_KEPT ->
                new Scenario(ReplicaScenarios::divergentLeaderReturns, "ChecksumsAgree", "differs from");
            case CHECKPOINTS_LEFT_OPEN ->
                new Scenario(ReplicaScenarios::manyCheckpoints, "NoUnboundedGrowth", "open files");
            case DISKS_KNOWN_BY_NODE -> losesRecords(ReplicaScenarios::blankDisk);
            case MOUNT_POINT_FORMATTED -> losesRecords(ReplicaScenarios::missingDisk);
            case MARKS_NOT_TOLD -> losesRecords(ReplicaScenarios::olderDisk);
            case VOTE_NOT_PERSISTED ->
                new Scenario(ControllerScenarios::powerCut, "NoSurprises", "quorum-state is corrupt");
            case METADATA_NOT_SYNCED ->
                new Scenario(ControllerScenarios::powerCut, "Convergence", "0 active controllers");
            case METADATA_CHANGE_LOST ->
                new Scenario(ControllerScenarios::manyTopics, "MetadataAgrees", "different metadata image");
            case REQUESTS_UNNAMED ->
                new Scenario(
                        ControllerScenarios::lostCreateTopicsResponse, "WrittenOnceInOrder", "TOPIC_ALREADY_EXISTS");
            case VOTERS_KNOWN_BY_ID ->
                new Scenario(ControllerScenarios::blankVoterMeetsLaggingVoter, "LeaderCompleteness", "");
            case TRANSACTIONS_NOT_ASKED_FOR -> showsAbortedRecords(TransactionScenarios::lateWrite);
            case MARKERS_NOT_REPEATED -> showsAbortedRecords(TransactionScenarios::rejectedMarker);
            case MARKERS_DISAGREE -> showsAbortedRecords(TransactionScenarios::abortThenCommit);
            case MARKERS_FENCE_NOBODY ->
                new Scenario(TransactionScenarios::abortThenCommit, "Convergence", "every transaction is decided");
            case ABORTS_NOT_SYNCED -> showsAbortedRecords(TransactionScenarios::powerCutAfterAbortAndShutdown);
            case DECISIONS_NOT_SYNCED -> losesRecords(TransactionScenarios::coordinatorLosesPower);
            case STALE_LEADER_COMMITS ->
                new Scenario(TieringScenarios::commitArrivesAfterFailover, "CommitsAreFenced", "no current leader");
            case STALE_GENERATION_COMMITTED ->
                new Scenario(TieringScenarios::commitArrivesTwice, "CommitsAreFenced", "for this generation");
            case COMMITTABLE_KEYS_SWEPT ->
                new Scenario(TieringScenarios::commitArrivesAfterSweep, "CommittedHeads", "refers to the missing");
            case OBJECTS_DELETED_BEFORE_HEAD ->
                new Scenario(TieringScenarios::commitArrivesAfterSweep, "CommittedHeads", "is deleted, but");
            case SEGMENTS_DELETED_BEFORE_COMMIT ->
                new Scenario(TieringScenarios::commitArrivesAfterSweep, "LocalStartIsCovered", "starts locally");
        };
    }

    private static Scenario losesRecords(Consumer<CheckedCluster> script) {
        return new Scenario(script, "InSyncHoldCommitted", "below the committed offset");
    }

    private static Scenario showsAbortedRecords(Consumer<CheckedCluster> script) {
        return new Scenario(script, "TransactionWorkload", "visible of transaction 1 ABORTED");
    }

    @ParameterizedTest
    @EnumSource
    void theScenarioPassesWithoutTheBugAndTheExpectedCheckerDetectsIt(PlantedBug bug) {
        Scenario scenario = scenario(bug);
        Seeds.stream(SEEDS).forEach(seed -> {
            run(scenario, BugHooks.NONE, seed);
            assertDetected(scenario, bug, seed);
        });
    }

    /** Followers refuse to truncate committed records, so no rewritten message has this effect directly. */
    @Test
    void aFallingHighWatermarkIsDetected() {
        var scenario =
                new Scenario(ReplicaScenarios::followerDropsCommittedRecords, "WatermarkNeverFalls", "down from");
        Seeds.stream(SEEDS).forEach(seed -> assertDetected(scenario, BugHooks.NONE, seed));
    }

    private static void assertDetected(Scenario scenario, BugHooks bugs, long seed) {
        var failure = assertThrows(
                AssertionError.class, () -> run(scenario, bugs, seed), "not detected with -Dodradek.seed=" + seed);
        String found = String.valueOf(failure.getMessage()).lines().findFirst().orElseThrow();
        if (!found.startsWith(scenario.checker) || !found.contains(scenario.symptom)) {
            throw new AssertionError(
                    "expected %s with '%s', but %s".formatted(scenario.checker, scenario.symptom, found), failure);
        }
    }

    private static void run(Scenario scenario, BugHooks bugs, long seed) {
        CheckedCluster.run(seed, bugs, MixedPlan.NONE, scenario.script);
    }
}
