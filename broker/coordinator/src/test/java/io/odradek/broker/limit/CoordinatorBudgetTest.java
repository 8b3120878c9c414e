package io.odradek.broker.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePVector;

final class CoordinatorBudgetTest {
    private final HeapBudget heap = new HeapBudget("limit", 6_000);
    private final CoordinatorBudget budget = new CoordinatorBudget(heap, "t");

    /** Loads one of six partitions, each with three replicas. */
    private CoordinatorBudget.Account load(int brokers, long bytes) {
        List<PartitionImage> partitions = new ArrayList<>();
        for (int p = 0; p < 6; p++) {
            List<Integer> ids = List.of(p % brokers, (p + 1) % brokers, (p + 2) % brokers);
            partitions.add(new PartitionImage(
                    p, ids, ids, List.of(), List.of(), List.of(), List.of(), ids.getFirst(), 0, 0, false));
        }
        var account = budget.newAccount();
        account.charge(bytes);
        account.activate(ClusterImage.EMPTY.apply(
                1, 1, ImageRecords.topic(new TopicImage(Topics.id("t"), "t", TreePVector.from(partitions)))));
        return account;
    }

    private static void assertFree(long bytes, CoordinatorBudget.Account account, AllocationKind kind) {
        assertTrue(account.allows(kind, bytes - 1));
        assertFalse(account.allows(kind, bytes + 1));
    }

    @Test
    void aBrokerLeavesMemoryForThePartitionsItMayTakeOver() {
        var first = load(3, 100);
        assertFree(650, first, AllocationKind.NEW);
        assertFree(1_900, first, AllocationKind.GROWTH);
        for (int i = 0; i < 5; i++) {
            var _ = load(3, 0);
        }
        assertFree(5_900, first, AllocationKind.GROWTH);
    }

    @Test
    void partitionsGetLargerSharesInALargerCluster() {
        assertFree(1_500, load(6, 0), AllocationKind.NEW);
    }

    @Test
    void storedStateLoadsAboveTheLimitAndIsReleasedWithItsShare() {
        var small = load(3, 0);
        var large = load(3, 10_000);
        assertFalse(small.allows(AllocationKind.GROWTH, 1));
        large.close();
        assertEquals(0, heap.usedBytes());
        assertFree(750, small, AllocationKind.NEW);
    }
}
