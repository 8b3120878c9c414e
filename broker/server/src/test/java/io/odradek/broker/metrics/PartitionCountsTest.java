package io.odradek.broker.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePVector;

final class PartitionCountsTest {
    private static final UUID GOOD = new UUID(1, 1);
    private static final UUID FAILED = new UUID(1, 2);

    private final List<PartitionImage> partitions = new ArrayList<>();

    private void partition(
            int leader, List<Integer> replicas, List<Integer> isr, List<Integer> adding, UUID directory) {
        partitions.add(new PartitionImage(
                partitions.size(),
                replicas,
                isr,
                List.of(),
                List.of(),
                adding,
                List.of(),
                leader,
                1,
                1,
                false,
                replicas.stream().map(id -> id == 1 ? directory : GOOD).toList()));
    }

    private ClusterImage image() {
        var topic = new TopicImage(new UUID(0, 9), "spool", TreePVector.from(partitions));
        List<MetadataRecord> records = new ArrayList<>(ImageRecords.topic(topic));
        return ClusterImage.EMPTY.apply(1, 1, records);
    }

    @Test
    void eachConditionIsCountedOnThePartitionsLeader() {
        partition(1, List.of(1, 2, 3), List.of(1, 2, 3), List.of(), GOOD); // Healthy.
        partition(1, List.of(1, 2, 3), List.of(1, 3), List.of(), GOOD); // At min ISR.
        partition(1, List.of(2, 1, 3), List.of(1), List.of(), GOOD); // Under min ISR, and the preferred leader is 2.
        // Reassigning: 4 is not expected in the ISR yet.
        partition(1, List.of(1, 2, 3, 4), List.of(1, 2, 3), List.of(4), GOOD);
        partition(1, List.of(1), List.of(1), List.of(), GOOD); // A single replica cannot have two in sync.
        // Led by another broker; the local replica is offline.
        partition(2, List.of(2, 1), List.of(2), List.of(), FAILED);
        partition(-1, List.of(3, 2), List.of(), List.of(), GOOD); // No leader.

        PartitionCounts here = PartitionCounts.of(image(), 1, _ -> IsrRequirement.ofReplicas(2), Set.of(FAILED));
        assertEquals(new PartitionCounts(6, 5, 2, 1, 2, 1, 0, 0, 1, 7, 1, 2), here);
        PartitionCounts elsewhere = PartitionCounts.of(image(), 4, _ -> IsrRequirement.ofReplicas(2), Set.of());
        assertEquals(new PartitionCounts(1, 0, 0, 0, 0, 0, 0, 0, 0, 7, 1, 2), elsewhere);
    }

    @Test
    void aPartitionDependsOnARackUntilItsNewReplicaIsInSync() {
        partition(1, List.of(1, 3), List.of(1, 3), List.of(), GOOD);
        partition(1, List.of(1, 2), List.of(1, 2), List.of(), GOOD);
        partition(1, List.of(1, 2, 3), List.of(1, 2), List.of(3), GOOD);
        partition(2, List.of(2, 1), List.of(2, 1), List.of(), GOOD);
        ClusterImage image = image().apply(
                        2,
                        1,
                        Stream.of(1, 2, 3)
                                .map(id -> ImageRecords.broker(new BrokerImage(
                                        id, id, GOOD, List.of(), id < 3 ? "east" : "west", false, false, List.of())))
                                .toList());
        assertEquals(
                2,
                PartitionCounts.of(image, 1, _ -> IsrRequirement.ofReplicas(1), Set.of())
                        .rackDependent());
    }
}
