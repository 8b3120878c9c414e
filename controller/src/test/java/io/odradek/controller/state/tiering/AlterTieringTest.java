package io.odradek.controller.state.tiering;

import static io.odradek.controller.state.TieringHarness.ENABLE;
import static io.odradek.controller.state.TieringHarness.STORE;
import static io.odradek.controller.state.TieringHarness.WALL_MS;
import static io.odradek.controller.state.TieringHarness.complete;
import static io.odradek.controller.state.TieringHarness.manifest;
import static io.odradek.controller.state.TieringHarness.pin;
import static io.odradek.controller.state.TieringHarness.report;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.id.KafkaUuid;
import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.controller.image.TieringImage;
import io.odradek.controller.image.TieringRecords;
import io.odradek.controller.image.tiering.PurgeTask;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.AlterConfigs;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.MetadataInvariants;
import io.odradek.controller.state.TieringHarness;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.replica.UnregisterBroker;
import io.odradek.controller.state.topic.DeletedTopicRetention;
import io.odradek.log.partition.LogCondition;
import io.odradek.log.remote.ManifestRef;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.tiering.CommitManifest;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The controller's rules for heads, the store's identity, purge tasks and the backup pin. */
final class AlterTieringTest {

    private final TieringHarness cluster = new TieringHarness(Map.of("deleted.topic.retention.ms", "0"));
    private final ControllerHarness controller = cluster.controller;

    @BeforeEach
    void createTopic() {
        cluster.createWithHead("t");
    }

    private ManifestRef own(String name, long base, long end) {
        return manifest(cluster.head("t").directory() + name, base, end);
    }

    @Test
    void activationCreatesOneEmptyHeadAtTheLocalStart() {
        String directory = "%s-%s/topics/%s/0-0/"
                .formatted(
                        ControllerHarness.CLUSTER_ID,
                        STORE,
                        KafkaUuid.print(controller.topic("t").id()));
        assertEquals(RemoteLogHead.empty(directory, 10, 15), cluster.head("t"));
        cluster.assertNoEffect(ErrorCode.NONE, 1, cluster.activate("t", 99));
        controller.create("plain", 1);
        cluster.assertNoEffect(ErrorCode.INVALID_REQUEST, 1, cluster.activate("plain", 0));
    }

    @Test
    void aGenerationIsCommittedOnceAndChangesOnlyTheHead() {
        ClusterImage before = controller.image();
        int events = controller.events.size();
        var first = cluster.commit("t", 0, own("a", 10, 20), 0);
        assertEquals(ErrorCode.NONE, cluster.send(1, first));
        assertEquals(1, controller.last.size());
        assertTrue(ImageDelta.between(before, controller.image()).isRemoteLogProgress());
        assertEquals(events, controller.events.size());
        assertEquals(20, cluster.head("t").endOffset());

        cluster.assertNoEffect(ErrorCode.NONE, 1, first);
        cluster.assertNoEffect(ErrorCode.INVALID_UPDATE_VERSION, 1, cluster.commit("t", 0, own("rival", 10, 30), 0));
        assertEquals(ErrorCode.NONE, cluster.send(1, cluster.commit("t", 1, own("b", 10, 30), 0)));
        cluster.assertNoEffect(ErrorCode.INVALID_UPDATE_VERSION, 1, first);
        assertEquals(2, cluster.head("t").generation());
    }

    @Test
    void aCommitCannotLoseRecords() {
        cluster.send(1, cluster.commit("t", 0, own("a", 10, 30), 20));
        var malformed = cluster.of("t").setCommit(CommitManifest.newBuilder().setExpectedGeneration(1));
        for (var invalid : List.of(
                cluster.commit("t", 1, own("b", 10, 29), 20),
                cluster.commit("t", 1, own("b", 11, 30), 20),
                cluster.commit("t", 1, own("b", 10, 30), 19),
                cluster.commit("t", 1, own("b", 10, 30), 31),
                cluster.commit("t", 1, manifest("other/b", 10, 30), 20),
                cluster.commit("t", 1, own("../b", 10, 30), 20),
                malformed)) {
            cluster.assertNoEffect(ErrorCode.INVALID_REQUEST, 1, invalid);
        }
        // Operations of one request see each other.
        cluster.send(cluster.request(1)
                .addOperations(cluster.advance("t", 40))
                .addOperations(cluster.commit("t", 1, ManifestRef.empty(30, 0), 20)));
        assertTrue(cluster.head("t").manifest().isEmpty());
    }

    @Test
    void theStartOnlyRisesAndKeepsTheGeneration() {
        assertEquals(ErrorCode.NONE, cluster.send(1, cluster.advance("t", 50)));
        cluster.assertNoEffect(ErrorCode.NONE, 1, cluster.advance("t", 20));
        assertEquals(50, cluster.head("t").nextUploadOffset());
        assertEquals(0, cluster.head("t").generation());
    }

    @Test
    void onlyTheCurrentLeaderIsHeard() {
        var late = cluster.commit("t", 0, own("a", 10, 20), 0);
        cluster.assertNoEffect(ErrorCode.NOT_LEADER_OR_FOLLOWER, 2, late);
        assertEquals(
                ErrorCode.STALE_BROKER_EPOCH.code(),
                cluster.send(cluster.request(1).setBrokerEpoch(0).addOperations(late))
                        .getErrorCode());
        assertEquals(
                ErrorCode.NOT_CONTROLLER.code(),
                cluster.send(cluster.request(1)
                                .setMetadataOffset(controller.offset + 1)
                                .addOperations(late))
                        .getErrorCode());
        controller.die(1);
        cluster.assertNoEffect(ErrorCode.FENCED_LEADER_EPOCH, 1, late);
        assertEquals(0, cluster.head("t").generation());
    }

    @Test
    void switchingOffAndOnFencesTheEarlierModeAndUsesANewDirectory() {
        String directory = cluster.head("t").directory();
        var activation = cluster.activate("t", 10);
        cluster.assertNoEffect(ErrorCode.INVALID_REQUEST, 1, cluster.remove("t", true));
        assertEquals(ApiError.NONE, cluster.set("t", ENABLE, "false"));
        assertEquals(1, controller.partition("t").leaderEpoch());
        cluster.assertNoEffect(ErrorCode.OPERATION_NOT_ATTEMPTED, 1, cluster.remove("t", false));

        cluster.set("t", "remote.log.delete.on.disable", "true");
        var removal = cluster.remove("t", false);
        assertEquals(ErrorCode.NONE, cluster.send(1, removal));
        assertEquals(2, controller.partition("t").leaderEpoch());
        assertEquals(
                Map.of(directory, new PurgeTask(directory, WALL_MS, controller.offset, List.of(), false)),
                cluster.tiering().purgeTasks());

        cluster.set("t", ENABLE, "true");
        cluster.assertNoEffect(ErrorCode.FENCED_LEADER_EPOCH, 1, activation);
        cluster.send(1, cluster.activate("t", 10));
        cluster.assertNoEffect(ErrorCode.FENCED_LEADER_EPOCH, 1, removal);
        assertTrue(cluster.head("t").directory().endsWith("/0-3/"));
        assertEquals(
                List.of(
                        "store-id-assigned",
                        "remote-log-activated",
                        "remote-log-removed",
                        "remote-purge-scheduled",
                        "remote-log-activated"),
                cluster.eventKinds());
    }

    @Test
    void aRemovalRecordsWhereTheReplicasStartUntilTheTopicIsDeleted() {
        UUID id = controller.topic("t").id();
        cluster.send(1, cluster.commit("t", 0, own("a", 10, 20), 0));
        cluster.set("t", ENABLE, "false");
        cluster.send(1, cluster.remove("t", true));
        assertEquals(10, cluster.tiering().untieredStart(id, 0));

        cluster.set("t", ENABLE, "true");
        cluster.send(1, cluster.activate("t", 10));
        cluster.send(1, cluster.commit("t", 0, own("b", 10, 30), 0));
        cluster.set("t", "remote.log.delete.on.disable", "true");
        cluster.set("t", ENABLE, "false");
        cluster.send(1, cluster.remove("t", false));
        assertEquals(30, cluster.tiering().untieredStart(id, 0));
        assertEquals(
                cluster.tiering(),
                ClusterImage.EMPTY
                        .apply(1, 1, ImageRecords.snapshot(controller.image()))
                        .tiering());

        cluster.delete("t");
        assertEquals(Map.of(), cluster.tiering().untieredStarts());
    }

    @Test
    void theFirstStoreIdWinsAndALateReportIsIgnored() {
        cluster.assertNoEffect(ErrorCode.INVALID_UPDATE_VERSION, 2, cluster.propose("other"));
        cluster.assertNoEffect(ErrorCode.INVALID_REQUEST, 2, cluster.propose("a/b"));
        cluster.send(2, report(true, 1));
        assertTrue(cluster.tiering().isVerified(2));
        cluster.send(2, report(false, 3));
        cluster.assertNoEffect(ErrorCode.NONE, 2, report(true, 2));
        assertFalse(cluster.tiering().isVerified(2));

        controller.die(2);
        cluster.register(2, true);
        cluster.send(2, report(true, 1));
        assertTrue(cluster.tiering().isVerified(2));
        controller.run(ControllerState.unregisterBroker(new UnregisterBroker(2)));
        assertFalse(cluster.tiering().isVerified(2));
        assertEquals(Set.of(1, 3), cluster.tiering().supportingBrokers().keySet());
    }

    @Test
    void aVerifiedBrokerCompletesPurgesAndRaisesThePin() {
        String directory =
                BucketLayout.of(controller.image()).topic(controller.topic("t").id());
        cluster.delete("t");
        long offset = controller.offset;
        assertEquals(Map.of(), cluster.tiering().heads());
        cluster.assertNoEffect(ErrorCode.OPERATION_NOT_ATTEMPTED, 1, complete(directory, offset));
        cluster.assertNoEffect(ErrorCode.OPERATION_NOT_ATTEMPTED, 1, pin(offset));
        cluster.send(1, report(true, 1));

        cluster.assertNoEffect(ErrorCode.INVALID_REQUEST, 1, pin(offset + 100));
        cluster.send(1, pin(offset));
        cluster.assertNoEffect(ErrorCode.NONE, 1, pin(offset - 1));
        assertTrue(cluster.tiering().isBackedUp(offset));
        assertFalse(cluster.tiering().isBackedUp(offset + 1));

        cluster.assertNoEffect(ErrorCode.NONE, 1, complete(directory, offset - 1));
        cluster.send(1, complete(directory, offset));
        assertEquals(Map.of(), cluster.tiering().purgeTasks());
        cluster.assertNoEffect(ErrorCode.NONE, 1, complete(directory, offset));
    }

    @Test
    void aDeletedTopicKeepsItsHeadsUntilItIsPurged() {
        controller.alterConfig(
                ConfigResource.brokerDefault(), "deleted.topic.retention.ms", AlterConfigs.Kind.SET, "1000");
        cluster.createWithHead("expires");
        cluster.createWithHead("purged");
        RemoteLogHead head = cluster.head("t");
        var address = new DeletedTopicAddress("t", controller.topic("t").id());
        var purged =
                new DeletedTopicAddress("purged", controller.topic("purged").id());
        List.of("t", "expires", "purged").forEach(cluster::delete);
        assertEquals(3, cluster.tiering().heads().size());
        assertTrue(cluster.setLevel(0).message().contains("Deleted topics"));

        assertEquals(
                ApiError.NONE, cluster.create("renamed", Map.of(UndeleteProtocol.RESTORE_FROM, address.toString())));
        cluster.delete(purged.toString());
        assertEquals(1, cluster.tiering().purgeTasks().size());
        controller.run(
                ControllerState.Command.of(context -> DeletedTopicRetention.purgeExpired(context, WALL_MS + 1000)));
        assertEquals(2, cluster.tiering().purgeTasks().size());
        assertEquals(Set.of(address.id()), cluster.tiering().heads().keySet());
        assertEquals(head, cluster.head("renamed"));
    }

    @Test
    void theInvariantsStopChangesThatWouldLoseOrOrphanObjects() {
        UUID id = controller.topic("t").id();
        RemoteLogHead head = cluster.head("t");
        for (MetadataRecord record : List.of(
                TieringRecords.head(id, 0, null),
                TieringRecords.head(id, 0, head.withStartOffset(9)),
                TieringRecords.head(id, 1, head),
                MetadataRecords.removeTopic(id),
                TieringRecords.storeId("other"),
                ImageRecords.feature(TieringImage.FEATURE, 0))) {
            assertThrows(
                    MetadataInvariants.Violation.class,
                    () -> controller.state.preview(Decision.of(List.of(record), true), controller.offset + 1, 1),
                    record::toString);
        }
    }

    @Test
    void anUncleanElectionPrefersALogThatContinuesTheRemoteOne() {
        controller.die(2);
        controller.die(3);
        cluster.send(1, cluster.commit("t", 0, own("a", 10, 20), 0));
        controller.die(1);
        for (int id : List.of(2, 3)) {
            cluster.register(id, true);
            controller.heartbeat(id);
            // Broker 2 has the later epoch, but diverges below the end of the remote log.
            Map<Integer, Long> epochs = id == 2 ? Map.of(0, 15L, 1, 40L) : Map.of(0, 20L);
            var report = new ReplicaReport(
                    controller.topic("t").id(),
                    0,
                    controller.partition("t").leaderEpoch(),
                    LogCondition.COMPLETE,
                    id == 2 ? 40 : 20,
                    0,
                    0,
                    epochs,
                    false,
                    0);
            controller
                    .state
                    .sessions()
                    .reported()
                    .receive(id, controller.broker(id).epoch(), List.of(report), controller.nowMs);
        }
        assertEquals(PartitionImage.NO_LEADER, controller.partition("t").leader());
        cluster.set("t", "unclean.leader.election.enable", "true");
        assertEquals(3, controller.partition("t").leader());
    }

    @Test
    void aRequestWithTooManyOperationsIsRefusedAsAWhole() {
        var operations = Collections.nCopies(
                20_000, cluster.commit("t", 0, own("a", 10, 20), 0).build());
        assertEquals(
                ErrorCode.INVALID_REQUEST.code(),
                cluster.send(cluster.request(1).addAllOperations(operations)).getErrorCode());
        assertEquals(10, cluster.head("t").endOffset());
        cluster.send(cluster.request(1).addAllOperations(operations.subList(0, 2_000)));
        assertEquals(20, cluster.head("t").endOffset());
    }
}
