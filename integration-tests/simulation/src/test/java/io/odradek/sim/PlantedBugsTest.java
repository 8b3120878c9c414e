package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.odradek.raft.sim.PinnedSeed;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.plant.PlantedBug;
import io.odradek.testing.VirtualTime;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Verifies that the expected checker detects each planted bug, with a seed that passes without the bug. */
@VirtualTime
final class PlantedBugsTest {
    private static final int SEEDS_MAX = 150;

    private record Run(long seed, RunPlan plan) {}

    /** Several bugs share a seed. */
    private static final Set<Run> PASSED_WITHOUT_BUG = new HashSet<>();

    private static PinnedSeed pinned(PlantedBug bug) {
        return switch (bug) {
            case LOG_NOT_SYNCED, JOURNAL_NOT_SYNCED, DECISIONS_NOT_SYNCED -> new PinnedSeed(2, "InSyncHoldCommitted");
            case FOLLOWER_CLAIMS_FLUSHED -> new PinnedSeed(4, "InSyncHoldCommitted");
            case TRUNCATION_SKIPPED -> new PinnedSeed(3, "WatermarkNeverFalls");
            case WATERMARK_FORGED -> new PinnedSeed(15, "InSyncHoldCommitted");
            case STALE_EPOCH_ACCEPTED -> new PinnedSeed(1, "Convergence", "NOT_ENOUGH_REPLICAS");
            case ISR_NOT_CHECKED -> new PinnedSeed(2, "InSyncHoldCommitted");
            case DISKS_KNOWN_BY_NODE -> new PinnedSeed(1, "InSyncHoldCommitted");
            case VOTE_NOT_PERSISTED -> new PinnedSeed(1, "NoSurprises", "quorum-state is corrupt");
            case METADATA_NOT_SYNCED -> new PinnedSeed(2, "Convergence", "0 active controllers");
            case METADATA_CHANGE_LOST -> new PinnedSeed(1, "NoSurprises", "inconsistent with the preceding records");
            case EPOCHS_NOT_KEPT -> new PinnedSeed(16, "WatermarkNeverFalls");
            case REQUESTS_UNNAMED -> new PinnedSeed(15, "WrittenOnceInOrder", "churn of");
            case CHECKPOINTS_LEFT_OPEN -> new PinnedSeed(6, "NoUnboundedGrowth", "open files");
            case MOUNT_POINT_FORMATTED -> new PinnedSeed(6, "InSyncHoldCommitted");
            case MARKS_NOT_TOLD -> new PinnedSeed(39, "InSyncHoldCommitted");
            case VOTERS_KNOWN_BY_ID -> new PinnedSeed(22, "LeaderCompleteness");
            case TRANSACTIONS_NOT_ASKED_FOR -> new PinnedSeed(37, "TransactionWorkload");
            case MARKERS_DISAGREE -> new PinnedSeed(2, "TransactionWorkload");
            case MARKERS_NOT_REPEATED -> new PinnedSeed(34, "TransactionWorkload");
            case MARKERS_FENCE_NOBODY -> new PinnedSeed(2, "Convergence", "every transaction is decided");
            case ABORTS_NOT_SYNCED -> new PinnedSeed(21, "TransactionWorkload");
            case STALE_LEADER_COMMITS -> new PinnedSeed(7, "CommitsAreFenced");
            case STALE_GENERATION_COMMITTED -> new PinnedSeed(15, "CommitsAreFenced");
            case COMMITTABLE_KEYS_SWEPT, OBJECTS_DELETED_BEFORE_HEAD -> new PinnedSeed(1, "CommittedHeads");
            case SEGMENTS_DELETED_BEFORE_COMMIT -> new PinnedSeed(1, "LocalStartIsCovered");
        };
    }

    @ParameterizedTest
    @EnumSource
    void theExpectedCheckerDetectsTheBugAndTheSeedPassesWithoutIt(PlantedBug bug) {
        long seed = pinned(bug).find(bug.name(), SEEDS_MAX, candidate -> MutationTable.run(bug, candidate));
        Run run = new Run(seed, MutationTable.plan(bug, seed));
        if (!PASSED_WITHOUT_BUG.contains(run)) {
            assertDoesNotThrow(
                    new Simulation(seed, run.plan, Set.of(), BugHooks.NONE, false)::run,
                    "seed " + seed + " also fails without " + bug);
            PASSED_WITHOUT_BUG.add(run);
        }
    }
}
