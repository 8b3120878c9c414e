package io.odradek.controller.state.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.config.TopicTables;
import io.odradek.controller.image.table.TableImage;
import io.odradek.controller.state.AlterConfigs;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.topic.DeleteTopics;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.TableAction;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.tables.TableRecord;
import io.odradek.wire.message.AlterTableRequest;
import io.odradek.wire.upgrade.ReleaseLevels;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AlterTableTest {
    private static final Map<String, String> ENABLED = Map.of("iceberg.mode", "key_value");
    private static final UUID WRITER = new UUID(1, 1);

    private final ControllerHarness harness = new ControllerHarness(Map.of());

    AlterTableTest() {
        assertEquals(ApiError.NONE, registerBroker(1, ReleaseLevels.OF_BROKER));
        assertFalse(harness.heartbeatOn(1, 1).fenced());
    }

    private ApiError registerBroker(int id, List<String> features) {
        return harness.registerWith(id, "", features, id);
    }

    private static AlterTableRequest.Builder request(TableAction action) {
        return AlterTableRequest.builder()
                .action(action.name())
                .topic("t")
                .table("kafka.t")
                .writerId(WRITER);
    }

    private ErrorCode run(AlterTableRequest.Builder request) {
        return harness.run(ControllerState.Command.of(new AlterTable(request.build(), 5)::decide))
                .code();
    }

    private TableRecord table() {
        return Objects.requireNonNull(harness.image().tables().byName().get("kafka.t"));
    }

    private void register(Map<String, String> configs) {
        harness.createWith("t", configs, 1);
        assertEquals(ErrorCode.NONE, run(request(TableAction.REGISTER)));
    }

    private AlterTableRequest.Builder commit(String previous, String name) {
        return request(TableAction.COMMIT)
                .previousKey(previous)
                .metadataKey(table().getDirectory() + name + ".metadata.json")
                .metadataSize(9);
    }

    private ApiError set(String topic, String key, @Nullable String value) {
        return harness.alterConfig(
                ConfigResource.topic(topic),
                key,
                value == null ? AlterConfigs.Kind.DELETE : AlterConfigs.Kind.SET,
                value);
    }

    private void deleteTopic(String name) {
        harness.run(
                ControllerState.deleteTopics(new DeleteTopics(List.of(new DeleteTopics.Target(name, Uuids.ZERO)), 0)));
    }

    @Test
    void aCommitReplacesOnlyTheCurrentFileAndCanBeRepeated() {
        register(ENABLED);
        assertEquals(ErrorCode.NONE, run(commit("", "1")));
        String first = table().getRows().getKey();
        assertEquals(ErrorCode.NONE, run(commit("", "1")));
        assertEquals(ErrorCode.INVALID_UPDATE_VERSION, run(commit("", "2")));
        assertEquals(ErrorCode.NONE, run(commit(first, "2")));
        assertEquals(ErrorCode.INVALID_UPDATE_VERSION, run(commit(first, "3")));
        assertEquals(ErrorCode.NONE, run(request(TableAction.REGISTER).writerId(new UUID(2, 2))));
        assertEquals(WRITER, Uuids.fromProto(table().getWriterId()));
        assertEquals(
                harness.image().tables(),
                ClusterImage.EMPTY
                        .apply(0, 0, ImageRecords.snapshot(harness.image()))
                        .tables());
    }

    @Test
    void permissionOnOneTopicChangesAndRevealsNoOtherTable() {
        register(ENABLED);
        harness.createWith("mine", ENABLED, 1);
        TableRecord before = table();
        for (TableAction action : TableAction.values()) {
            assertEquals(
                    ErrorCode.FENCED_INSTANCE_ID,
                    run(commit("", "1").action(action.name()).topic("mine")),
                    action.name());
        }
        for (String key : List.of(
                "iceberg/other/1.metadata.json",
                before.getDirectory() + "../other/1.metadata.json",
                before.getDirectory() + "1.parquet")) {
            assertEquals(ErrorCode.INVALID_REQUEST, run(commit("", "1").metadataKey(key)), key);
        }
        assertEquals(ErrorCode.INVALID_REQUEST, run(request(TableAction.FINISH_DELETION)));
        assertEquals(before, table());
    }

    @Test
    void aTableStaysInTheEmbeddedCatalogOnceItIsCreated() {
        register(ENABLED);
        run(commit("", "1"));
        for (boolean found : List.of(false, true)) {
            assertEquals(
                    ErrorCode.INVALID_REQUEST,
                    run(request(TableAction.REGISTER).catalog("http://a").created(found)));
        }
    }

    @Test
    void aTableChangesItsCatalogOnlyUntilItIsCreatedOrWhereItIsFound() {
        register(ENABLED);
        AlterTableRequest.Builder late = commit("", "1");
        UUID next = new UUID(2, 2);
        assertEquals(
                ErrorCode.NONE,
                run(request(TableAction.REGISTER).catalog("http://a").writerId(next)));
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, run(late));
        assertEquals(
                ErrorCode.FENCED_INSTANCE_ID,
                run(request(TableAction.REGISTER).catalog("http://b").created(true)));
        assertEquals(
                ErrorCode.NONE,
                run(request(TableAction.REGISTER)
                        .catalog("http://a")
                        .writerId(next)
                        .created(true)));
        for (String other : List.of("", "http://b")) {
            assertEquals(
                    ErrorCode.INVALID_REQUEST, run(request(TableAction.REGISTER).catalog(other)), other);
        }
        assertEquals(
                ErrorCode.NONE,
                run(request(TableAction.REGISTER)
                        .catalog("http://b")
                        .writerId(next)
                        .created(true)));
        assertEquals("http://b", table().getCatalog());
    }

    @Test
    void aRestoredTableIsWrittenOnlyAfterATakeOver() {
        register(ENABLED);
        MetadataRecord restored = TableImage.restored(
                harness.image().tables().snapshot().getFirst().getTable());
        harness.run(ControllerState.Command.of(_ -> Decision.of(List.of(restored), true)));
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, run(commit("", "1")));
        UUID next = new UUID(2, 2);
        assertEquals(ErrorCode.NONE, run(request(TableAction.TAKE_OVER).writerId(next)));
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, run(commit("", "1")));
        assertEquals(ErrorCode.NONE, run(commit("", "1").writerId(next)));
    }

    @Test
    void aProblemIsWithdrawnOnlyByItsReporterAndGivesWayToAStop() {
        register(ENABLED);
        run(request(TableAction.REPORT).partition(1).problem("first"));
        run(request(TableAction.REPORT).partition(2).problem("second"));
        run(request(TableAction.REPORT).partition(2));
        assertEquals("first", table().getProblem().getMessage());
        run(request(TableAction.REPORT).partition(2).problem("gap").stopped(true));
        assertEquals("gap", table().getProblem().getMessage());
        run(request(TableAction.REPORT).partition(2));
        assertFalse(table().hasProblem());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTableOutlivesItsTopicUntilThePurgeAndIsNeverAnotherTopics(boolean delete) {
        harness.alterConfig(
                ConfigResource.brokerDefault(), "deleted.topic.retention.ms", AlterConfigs.Kind.SET, "1000");
        register(Map.of("iceberg.mode", "key_value", "iceberg.delete", String.valueOf(delete)));
        UUID id = harness.topic("t").id();
        deleteTopic("t");
        assertFalse(new TopicTables(harness.image()).isDeleting(table()));
        harness.createWith("t", ENABLED, 1);
        assertEquals(ErrorCode.INVALID_REQUEST, run(request(TableAction.REGISTER)));
        deleteTopic("deleted:t:" + KafkaUuid.print(id));
        assertEquals(delete, new TopicTables(harness.image()).isDeleting(table()));
    }

    @Test
    void twoTopicsCannotShareATable() {
        harness.createWith("a.b", ENABLED, 1);
        harness.create("other", 1);
        set("other", "iceberg.mode", "key_value");
        for (String name : List.of("a_b", "Kafka.A_B", "kafka.a_b_dlq")) {
            assertEquals(
                    ErrorCode.INVALID_CONFIG,
                    set("other", "iceberg.table", name).code(),
                    name);
        }
        assertEquals(ApiError.NONE, set("other", "iceberg.table", "lake.a_b"));
    }

    @Test
    void theHistoryHasDecisionsButNoCommits() {
        register(ENABLED);
        run(commit("", "1"));
        run(request(TableAction.REPORT).problem("slow"));
        run(request(TableAction.REPORT).problem("gap").stopped(true));
        run(request(TableAction.DELETE));
        run(request(TableAction.FINISH_DELETION));
        assertEquals(
                List.of(
                        "t: kafka.t (writer W)",
                        "t: kafka.t (writer W, stopped)",
                        "t: kafka.t (writer W, being deleted)",
                        "t: none"),
                harness.events.stream()
                        .filter(event -> event.kind().equals("table-changed"))
                        .map(event ->
                                event.subject().name() + ": " + event.newValue().replace(WRITER.toString(), "W"))
                        .toList());
    }
}
