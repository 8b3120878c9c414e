package io.odradek.controller.state.config;

import static io.odradek.controller.state.TieringHarness.ENABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.config.DeletedTopicKeys;
import io.odradek.config.TieredStorageKeys;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.FeatureLevels;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.TieringImage;
import io.odradek.controller.image.TieringRecords;
import io.odradek.controller.image.tiering.PurgeTask;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.AlterConfigs;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.TieringHarness;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.replica.UnregisterBroker;
import io.odradek.controller.state.tiering.OrphanedUntieredStarts;
import io.odradek.wire.api.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The feature {@code tiered.storage.version}, and the configs of tiered topics. */
final class TieringFeatureTest {

    private static final Map<String, String> TIERED = Map.of(ENABLE, "true");

    private final TieringHarness cluster = new TieringHarness(Map.of());
    private final ControllerHarness controller = cluster.controller;

    private static void assertError(ErrorCode code, String part, ApiError error) {
        assertEquals(code, error.code(), error.message());
        assertTrue(error.message().contains(part), error.message());
    }

    @Test
    void theFirstTieredTopicRaisesItOnceEveryBrokerHasAStore() {
        cluster.register(4, false);
        assertError(ErrorCode.INVALID_CONFIG, "Brokers [4]", cluster.create("t", TIERED));
        assertError(ErrorCode.INVALID_UPDATE_VERSION, "Brokers [4]", cluster.setLevel(1));
        controller.run(ControllerState.unregisterBroker(new UnregisterBroker(4)));

        assertFalse(FeatureLevels.hasTieredStorage(controller.image()));

        assertEquals(ApiError.NONE, cluster.create("t", TIERED));
        assertEquals(1, controller.batches);
        assertTrue(FeatureLevels.hasTieredStorage(controller.image()));
        assertError(ErrorCode.UNSUPPORTED_VERSION, "remote.log.storage.system.enable=true", cluster.register(4, false));
    }

    @Test
    void supportIsRecordedWhenABrokerReattachesAndEndsWithItsRegistration() {
        controller.join(4, "");
        var again = controller.registration(
                4, "", controller.incarnation(4), controller.broker(4).epoch());
        controller.run(ControllerState.register(again, List.of(), true));
        assertTrue(cluster.tiering().isSupportedBy(controller.broker(4)));
        controller.die(4);
        cluster.register(4, false);
        assertEquals(Set.of(1, 2, 3), cluster.tiering().supportingBrokers().keySet());
    }

    @Test
    void itIsLoweredOnlyWhenNothingIsLeftInTheBucket() {
        cluster.createWithHead("t");
        var lateProposal = cluster.propose("loser");
        assertError(ErrorCode.INVALID_UPDATE_VERSION, "[t] are tiered", cluster.setLevel(0));
        cluster.set("t", ENABLE, "false");
        assertError(ErrorCode.INVALID_UPDATE_VERSION, "[t] still have records", cluster.setLevel(0));
        cluster.send(1, cluster.remove("t", true));
        assertError(ErrorCode.INVALID_UPDATE_VERSION, "1 directories", cluster.setLevel(0));
        PurgeTask task = cluster.tiering().purgeTasks().values().iterator().next();
        cluster.send(1, TieringHarness.report(true, 1));
        cluster.send(1, TieringHarness.pin(1));
        cluster.send(1, TieringHarness.complete(task.directory(), task.metadataOffset()));

        assertEquals(ApiError.NONE, cluster.setLevel(0));
        TieringImage empty = TieringImage.EMPTY;
        assertEquals(
                new TieringImage(
                        empty.heads(),
                        cluster.tiering().untieredStarts(),
                        empty.purgeTasks(),
                        empty.verifications(),
                        cluster.tiering().supportingBrokers(),
                        0,
                        "",
                        null,
                        TieringImage.EMPTY.backupAttempt()),
                cluster.tiering());
        cluster.assertNoEffect(ErrorCode.UNSUPPORTED_VERSION, 1, lateProposal);

        assertEquals(ApiError.NONE, cluster.set("t", ENABLE, "true"));
        cluster.assertNoEffect(ErrorCode.INVALID_UPDATE_VERSION, 1, lateProposal);
        cluster.assertNoEffect(ErrorCode.OPERATION_NOT_ATTEMPTED, 1, cluster.activate("t", 0));
    }

    @Test
    void untieredStartsThatAnEarlierReleaseLeftBehindAreRemoved() {
        controller.alterConfig(
                ConfigResource.brokerDefault(), DeletedTopicKeys.RETENTION_MS.name(), AlterConfigs.Kind.SET, "60000");
        Map<String, UUID> ids = new HashMap<>();
        for (String topic : List.of("live", "retained", "gone")) {
            controller.create(topic, 1, 2, 3);
            UUID id = controller.topic(topic).id();
            ids.put(topic, id);
            controller.run((_, _, _) -> Decision.of(List.of(TieringRecords.untieredStart(id, 0, 10L)), true));
        }
        cluster.delete("retained");
        assertFalse(OrphanedUntieredStarts.existIn(controller.image()));

        UUID gone = controller.topic("gone").id();
        controller.run((_, _, _) -> Decision.of(List.of(MetadataRecords.removeTopic(gone)), true));
        assertTrue(OrphanedUntieredStarts.existIn(controller.image()));
        assertTrue(controller.run(ControllerState.Command.of(OrphanedUntieredStarts::remove)));
        assertEquals(
                Set.of(ids.get("live"), ids.get("retained")),
                cluster.tiering().untieredStarts().keySet());
    }

    @Test
    void aRefusalThatTheDefaultCausesNamesIt() {
        cluster.register(4, false);
        String key = TieredStorageKeys.DEFAULT_ENABLE.name();
        assertFalse(cluster.create("t", TIERED).message().contains(key));
        controller.alterConfig(ConfigResource.brokerDefault(), key, AlterConfigs.Kind.SET, "true");
        assertError(ErrorCode.INVALID_CONFIG, key, cluster.create("t", Map.of()));
        assertEquals(ApiError.NONE, cluster.create("t", Map.of(ENABLE, "false")));
    }

    @Test
    void theDefaultAppliesOnlyToNewTopicsThatAreNotInternal() {
        cluster.create("old", Map.of());
        String key = TieredStorageKeys.DEFAULT_ENABLE.name();
        assertError(
                ErrorCode.INVALID_CONFIG,
                "whole cluster",
                controller.alterConfig(ConfigResource.broker(1), key, AlterConfigs.Kind.SET, "true"));
        controller.alterConfig(ConfigResource.brokerDefault(), key, AlterConfigs.Kind.SET, "true");
        cluster.create("new", Map.of("cleanup.policy", "compact"));
        cluster.create("local", Map.of(ENABLE, "false"));
        cluster.create(CoordinatorTopics.GROUPS, Map.of());
        cluster.create(SchemasTopic.NAME, Map.of("cleanup.policy", "compact"));
        assertEquals(5, controller.image().topics().size());
        assertEquals(
                List.of("new"),
                controller.image().topicIds().keySet().stream()
                        .filter(topic -> TieredTopicRules.isTiered(controller.image(), topic))
                        .toList());
        assertError(ErrorCode.INVALID_CONFIG, "internal", cluster.set(CoordinatorTopics.GROUPS, ENABLE, "true"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "local.retention.ms=-1|must not be -1 as retention.ms value is set as 604800000",
                "local.retention.ms=604800001|not be more than retention.ms property value: 604800000",
                "retention.bytes=5 local.retention.bytes=6|not be more than retention.bytes property value: 5",
                "local.retention.ms=5 remote.copy.lag.ms=6|not exceed local.retention.ms (effective value: 5)",
                "retention.bytes=5 remote.copy.lag.bytes=6|not exceed local.retention.bytes (effective value: 5)",
                "local.retention.ms=5 remote.log.copy.disable=true|identical value",
            })
    void limitsMustBeConsistent(String configs, String part) {
        Map<String, String> all = new HashMap<>(TIERED);
        Stream.of(configs.split(" ", -1)).map(pair -> pair.split("=", -1)).forEach(pair -> all.put(pair[0], pair[1]));
        assertError(ErrorCode.INVALID_CONFIG, part, cluster.create("t", all));
        assertFalse(FeatureLevels.hasTieredStorage(controller.image()));
    }
}
