package io.odradek.controller.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.odradek.common.history.HistoryEvent;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.TieringImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.image.tiering.RemoteCompaction;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.state.config.UpdateFeatures;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.tiering.AlterTiering;
import io.odradek.controller.state.topic.CreateTopics;
import io.odradek.controller.state.topic.DeleteTopics;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.RangeSummary;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.AlterTieringRequest;
import io.odradek.wire.control.AlterTieringResponse;
import io.odradek.wire.control.tiering.ActivateRemoteLog;
import io.odradek.wire.control.tiering.AdvanceRemoteStart;
import io.odradek.wire.control.tiering.CommitManifest;
import io.odradek.wire.control.tiering.CompletePurge;
import io.odradek.wire.control.tiering.PinBackup;
import io.odradek.wire.control.tiering.ProposeStoreId;
import io.odradek.wire.control.tiering.RemoveRemoteLog;
import io.odradek.wire.control.tiering.ReportStore;
import io.odradek.wire.control.tiering.TieringOperation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** A {@link ControllerHarness} whose three brokers have an object store, and the operations that they send. */
public final class TieringHarness {

    public static final String ENABLE = "remote.storage.enable";
    public static final String STORE = "store1";
    public static final long WALL_MS = 5_000;

    public final ControllerHarness controller;

    public TieringHarness(Map<String, String> staticConfigs) {
        controller = new ControllerHarness(staticConfigs);
        for (int id = 1; id <= 3; id++) {
            assertEquals(ApiError.NONE, register(id, true));
            controller.heartbeat(id);
        }
    }

    /** Registers a new process. */
    public ApiError register(int id, boolean hasStore) {
        UUID incarnation = new UUID(8L << 12, controller.random.nextLong());
        return controller
                .register(controller.registration(id, "", incarnation, -1), hasStore)
                .error();
    }

    /** Also checks that a snapshot restores the image. */
    public TieringImage tiering() {
        ClusterImage image = controller.image();
        assertEquals(image, ClusterImage.EMPTY.apply(image.offset(), image.epoch(), ImageRecords.snapshot(image)));
        return image.tiering();
    }

    public ApiError create(String topic, Map<String, String> configs) {
        var request = new CreateTopics.NewTopic(topic, -1, -1, List.of(), new HashMap<>(configs));
        return controller
                .run(ControllerState.createTopics(new CreateTopics(List.of(request), false)))
                .getFirst()
                .error();
    }

    public ApiError set(String topic, String key, String value) {
        return controller.alterConfig(ConfigResource.topic(topic), key, AlterConfigs.Kind.SET, value);
    }

    public ApiError setLevel(int level) {
        var direction = level == 0 ? UpdateFeatures.Direction.SAFE_DOWNGRADE : UpdateFeatures.Direction.UPGRADE;
        return controller.run(ControllerState.updateFeatures(
                new UpdateFeatures(List.of(new UpdateFeatures.Item(TieringImage.FEATURE, level, direction)), false)));
    }

    public void delete(String name) {
        var request = new DeleteTopics(List.of(new DeleteTopics.Target(name, Uuids.ZERO)), WALL_MS);
        assertEquals(
                ApiError.NONE,
                controller.run(ControllerState.deleteTopics(request)).getFirst().error());
    }

    /** Creates a tiered topic that broker 1 leads, with a head at offset 10. */
    public void createWithHead(String topic) {
        controller.createWith(topic, Map.of(ENABLE, "true"), 1, 2, 3);
        assertEquals(ErrorCode.NONE, send(1, propose(STORE)));
        assertEquals(ErrorCode.NONE, send(1, activate(topic, 10)));
    }

    public RemoteLogHead head(String topic) {
        return Objects.requireNonNull(tiering().head(controller.topic(topic).id(), 0));
    }

    public AlterTieringRequest.Builder request(int broker) {
        return AlterTieringRequest.newBuilder()
                .setBrokerId(broker)
                .setBrokerEpoch(controller.broker(broker).epoch())
                .setMetadataOffset(controller.offset);
    }

    public AlterTieringResponse send(AlterTieringRequest.Builder request) {
        return controller.run(
                ControllerState.Command.of(context -> AlterTiering.decide(context, request.build(), WALL_MS)));
    }

    public ErrorCode send(int broker, TieringOperation.Builder operation) {
        return ErrorCode.forCode(
                send(request(broker).addOperations(operation)).getResults(0).getErrorCode());
    }

    /** Sends an operation that must change nothing. */
    public void assertNoEffect(ErrorCode expected, int broker, TieringOperation.Builder operation) {
        assertEquals(expected, send(broker, operation));
        assertEquals(List.of(), controller.last);
    }

    public TieringOperation.Builder of(String topic) {
        return TieringOperation.newBuilder()
                .setTopicId(Uuids.toProto(controller.topic(topic).id()))
                .setLeaderEpoch(controller.partition(topic).leaderEpoch());
    }

    public TieringOperation.Builder activate(String topic, long start) {
        return of(topic)
                .setActivate(ActivateRemoteLog.newBuilder()
                        .setLocalStartOffset(start)
                        .setLogEndOffset(start + 5));
    }

    public TieringOperation.Builder commit(String topic, long generation, ManifestRef manifest, long cleanedTo) {
        return of(topic)
                .setCommit(CommitManifest.newBuilder()
                        .setExpectedGeneration(generation)
                        .setManifest(ByteString.copyFrom(manifest.toBytes()))
                        .setCompaction(new RemoteCompaction(cleanedTo, 0, 0).toProto()));
    }

    public TieringOperation.Builder advance(String topic, long start) {
        return of(topic).setAdvanceStart(AdvanceRemoteStart.newBuilder().setStartOffset(start));
    }

    public TieringOperation.Builder remove(String topic, boolean recalled) {
        return of(topic).setRemove(RemoveRemoteLog.newBuilder().setRecalled(recalled));
    }

    public TieringOperation.Builder propose(String storeId) {
        return TieringOperation.newBuilder()
                .setProposeStoreId(
                        ProposeStoreId.newBuilder().setStoreId(storeId).setMetadataOffset(controller.offset));
    }

    public static TieringOperation.Builder report(boolean verified, long sequence) {
        return TieringOperation.newBuilder()
                .setReportStore(ReportStore.newBuilder()
                        .setStoreId(STORE)
                        .setVerified(verified)
                        .setReason("no marker")
                        .setSequence(sequence));
    }

    public static TieringOperation.Builder complete(String directory, long offset) {
        return TieringOperation.newBuilder()
                .setCompletePurge(
                        CompletePurge.newBuilder().setDirectory(directory).setMetadataOffset(offset));
    }

    public static TieringOperation.Builder pin(long imageOffset) {
        return TieringOperation.newBuilder()
                .setPinBackup(PinBackup.newBuilder()
                        .setStoreId(STORE)
                        .setBackup(new BackupPin(imageOffset, 1, "backups/" + imageOffset, imageOffset, List.of())
                                .toProto()));
    }

    public static ManifestRef manifest(String key, long base, long end) {
        var range = new RangeSummary(base, end, 0, 100, 1, 1, 1, -1, 1, RangeSummary.NO_DELETE_HORIZON);
        return new ManifestRef(key, 50, 7, 1, range, range);
    }

    public List<String> eventKinds() {
        return controller.events.stream()
                .map(HistoryEvent::kind)
                .filter(kind -> kind.startsWith("remote-") || kind.startsWith("store-"))
                .toList();
    }
}
