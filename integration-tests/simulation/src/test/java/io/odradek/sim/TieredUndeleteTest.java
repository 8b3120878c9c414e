package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.AddPartitionsToTxnRequest;
import io.odradek.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.odradek.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.odradek.wire.message.AddPartitionsToTxnResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A deleted tiered topic keeps its objects for as long as it can be restored. */
@VirtualTime
final class TieredUndeleteTest {
    private final TieredScript script = new TieredScript(Map.of("deleted.topic.retention.ms", "20000"));

    /** Its commit marker is deferred, so a leader that has missed the deletion would add the records to that transaction. */
    @Test
    void aCoordinatorAdmitsNoFurtherTransactionToADeletedTopic() {
        ScriptedPartition events = script.createTopic("events", Map.of());
        ScriptedProducer writer = script.producer("writer");
        writer.send(events, "committed");
        script.deleteTopic("events");
        writer.commit();

        var next = new AddPartitionsToTxnTransaction(
                "writer", writer.id(), (short) 1, false, List.of(new AddPartitionsToTxnTopic("events", List.of(0))));
        var request =
                AddPartitionsToTxnRequest.builder().transactions(List.of(next)).build();
        var response = script.call(script.coordinator(1, "writer"), request, 5, AddPartitionsToTxnResponse.class);

        assertEquals(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
                response.resultsByTransaction()
                        .getFirst()
                        .topicResults()
                        .getFirst()
                        .resultsByPartition()
                        .getFirst()
                        .partitionErrorCode());
    }

    @Test
    void aRestoredTopicHasItsRemoteRecordsAndAnExpiredOneLeavesNone() {
        ScriptedPartition events = script.createTopic("events", Map.of());
        events.fill(60);
        events.awaitOffloaded();
        assertEquals(5, events.deleteRecords(5).lowWatermark());
        UUID id = events.topicId();
        script.deleteTopic("events");
        script.createTopic("events", Map.of()).fill(3);
        script.run(10_000);

        ScriptedPartition restored = script.undelete(new DeletedTopicAddress("events", id), "restored");
        restored.fill(20);
        restored.awaitOffloaded();
        script.run(20_000);
        script.awaitNoOrphans();
        assertEquals(ScriptedPartition.valuesAt(5, 80), restored.values(true));

        String directory = restored.head().directory();
        script.deleteTopic("restored");
        script.run(25_000);
        script.await(
                "the objects are purged", () -> script.bucket.keys(directory).isEmpty());
        assertEquals(ScriptedPartition.valuesAt(0, 3), events.values(true));
    }
}
