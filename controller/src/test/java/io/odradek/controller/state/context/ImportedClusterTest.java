package io.odradek.controller.state.context;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.replica.BrokerRegistration;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePVector;

/** Tests a cluster that starts from imported metadata, in which only the second of two brokers has all records. */
final class ImportedClusterTest {

    private final ControllerHarness cluster = new ControllerHarness(Map.of(), new SplittableRandom(1), 1);
    private final ControllerSettings settings = cluster.settings.importing(imported());

    private static ByteString imported() {
        MetadataBatch.Builder batch = MetadataBatch.newBuilder();
        List<UUID> directories = List.of(new UUID(1, 1), new UUID(2, 1));
        for (int id = 1; id <= 2; id++) {
            batch.addRecords(ImageRecords.broker(
                    new BrokerImage(id, 0, Uuids.ZERO, List.of(), "", true, false, List.of(directories.get(id - 1)))));
        }
        var partitions = IntStream.range(0, 3)
                .mapToObj(p -> new PartitionImage(
                        p,
                        List.of(1, 2),
                        List.of(),
                        List.of(2),
                        List.of(),
                        List.of(),
                        List.of(),
                        -1,
                        7,
                        0,
                        false,
                        directories))
                .toList();
        return batch.addAllRecords(
                        ImageRecords.topic(new TopicImage(new UUID(9, 9), "t", TreePVector.from(partitions))))
                .addRecords(ImageRecords.config(ConfigResource.topic("t"), "unclean.leader.election.enable", "true"))
                .build()
                .toByteString();
    }

    private void startLeaderWith(ClusterImage image) {
        cluster.state = new ControllerState(image, settings, new SplittableRandom(1), 0);
    }

    @BeforeEach
    void begin() {
        startLeaderWith(ClusterImage.EMPTY);
        cluster.run(ControllerState.bootstrap());
    }

    @Test
    void aFailoverAfterEachBatchYieldsTheSameMetadata() {
        List<MetadataRecord> expected = ImageRecords.snapshot(cluster.image());
        assertEquals(7, cluster.batches);
        startLeaderWith(ClusterImage.EMPTY);
        for (int batch = 0; batch < 7; batch++) {
            assertEquals("", cluster.image().clusterId());
            cluster.runOneBatch(ControllerState.bootstrap());
            startLeaderWith(cluster.image());
        }
        assertEquals(expected, ImageRecords.snapshot(cluster.image()));
    }

    @Test
    void anIncompleteReplicaThatStartsFirstIsNotElectedEvenUncleanly() {
        cluster.join(1, "");
        assertEquals(
                -1, cluster.image().partition(new UUID(9, 9), 0).orElseThrow().leader());
        cluster.join(2, "");
        assertEquals(
                2, cluster.image().partition(new UUID(9, 9), 0).orElseThrow().leader());
    }

    @Test
    void aBrokerOfAnotherImportIsRefused() {
        BrokerRegistration other = new BrokerRegistration(
                ControllerHarness.CLUSTER_ID,
                1,
                new UUID(5, 5),
                List.of(new BrokerImage.Endpoint("PLAINTEXT", "host", 9092, "PLAINTEXT")),
                "",
                List.of(new UUID(7, 7)),
                new BrokerSessionTimeouts(9_000, 1_500),
                -1,
                false,
                0);
        assertEquals(
                ErrorCode.INVALID_REGISTRATION, cluster.register(other).error().code());
    }
}
