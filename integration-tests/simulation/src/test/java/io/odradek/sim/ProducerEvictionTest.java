package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.AlterReplicaLogDirsRequest;
import io.odradek.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.odradek.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.odradek.wire.message.AlterReplicaLogDirsResponse;
import io.odradek.wire.message.ProduceResponse.PartitionProduceResponse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Brokers whose {@code producer.state.max.bytes} has room for 150 producer ids, and a reserve for 50 more. */
@VirtualTime
final class ProducerEvictionTest {
    private static final int LIMIT_BYTES = 200 * 80;
    private static final long MINUTE_MS = 60_000;

    private final TieredScript script = new TieredScript(
            Map.of("producer.state.max.bytes", "" + LIMIT_BYTES, "producer.id.expiration.check.interval.ms", "1000"),
            3,
            2);
    private final List<ScriptedPartition> partitions = script.createTopic(
            "events",
            Collections.nCopies(2, List.of(1, 2, 3)),
            Map.of("remote.storage.enable", "false", "retention.ms", "-1"));
    private final ScriptedPartition first = partitions.getFirst();

    @Test
    void aFullBrokerRecognizesEveryRetryAfterDeletionRestartsAndLeaderChanges() {
        Map<Long, Long> offsets = leak(300);
        assertEquals(151, offsets.size());
        assertEquals(0, script.producer().send(partitions.getLast(), "another partition"));
        assertRetriesAreRecognized(offsets);

        first.moveLeaderTo(2);
        assertRetriesAreRecognized(offsets);

        assertEquals(ErrorCode.NONE.code(), first.deleteRecords(100).errorCode());
        script.kill(3);
        script.start(3);
        script.run(10_000);
        first.moveLeaderTo(3);
        assertRetriesAreRecognized(offsets);
    }

    @Test
    void aReplicaThatMovesToAnotherDiskKeepsTheProducersOfDeletedRecords() {
        Map<Long, Long> offsets = leak(10);
        assertEquals(ErrorCode.NONE.code(), first.deleteRecords(5).errorCode());
        Path target = script.host(1).drives().logDirs().stream()
                .filter(directory -> !first.replica(1).log().directory().startsWith(directory))
                .findFirst()
                .orElseThrow();
        var move =
                new AlterReplicaLogDir(target.toString(), List.of(new AlterReplicaLogDirTopic("events", List.of(0))));
        var _ = script.call(1, new AlterReplicaLogDirsRequest(List.of(move)), 2, AlterReplicaLogDirsResponse.class);
        script.run(5_000);

        assertTrue(first.replica(1).log().directory().startsWith(target));
        assertEquals(1, first.leader());
        assertRetriesAreRecognized(offsets);
    }

    @Test
    void aRefusedProducersNextBatchDoesNotOvertakeItsFirst() {
        var _ = leak(300);
        long id = script.producer().id();
        assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS.code(), produceAs(id, 0).errorCode());

        script.configureBrokers(Map.of("producer.id.expiration.ms", "5000"));
        script.await("the others expire", () -> first.replica(1).log().producerCount() == 0);
        assertTrue(ErrorCode.forCode(produceAs(id, 1).errorCode()).retriable());
        assertEquals(151, produceAs(id, 0).baseOffset());
        assertEquals(152, produceAs(id, 1).baseOffset());
    }

    @Test
    void idleProducersMakeRoomOnEveryReplicaAndOnOneThatCopiesTheLog() {
        long idle = leak(140).keySet().iterator().next();
        script.run(15 * MINUTE_MS);
        ScriptedProducer transactional = script.producer("app");
        long open = transactional.send(first, "open");
        Map<Long, Long> recent = leak(140);
        assertEquals(140, recent.size());

        script.wipe(3);
        script.start(3);
        script.run(10_000);
        for (int broker = 1; broker <= 3; broker++) {
            assertTrue(script.broker(broker).replicas().producerBudget().usedBytes() <= LIMIT_BYTES * 3 / 4);
            assertNull(first.replica(broker).log().producer(idle));
            assertNotNull(first.replica(broker).log().producer(transactional.id()));
            assertEquals(open, first.replica(broker).log().firstUnstableOffset());
        }
        first.moveLeaderTo(3);
        assertRetriesAreRecognized(recent);
    }

    /** Lets up to {@code countMax} new producers write one batch each, and returns the offsets by producer id. */
    private Map<Long, Long> leak(int countMax) {
        Map<Long, Long> offsets = new LinkedHashMap<>();
        while (offsets.size() < countMax) {
            long id = script.producer().id();
            PartitionProduceResponse response = produceAs(id, 0);
            if (response.errorCode() != ErrorCode.NONE.code()) {
                assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS.code(), response.errorCode());
                assertTrue(String.valueOf(response.errorMessage()).contains("producer.state.max.bytes"));
                break;
            }
            offsets.put(id, response.baseOffset());
        }
        return offsets;
    }

    private void assertRetriesAreRecognized(Map<Long, Long> offsets) {
        script.run(5_000);
        offsets.forEach((id, offset) -> assertEquals(offset, produceAs(id, 0).baseOffset(), "producer id " + id));
    }

    /** The producer's clock is decades behind. */
    private PartitionProduceResponse produceAs(long producerId, int sequence) {
        var batch = new BatchBuilder().producer(producerId, (short) 0, sequence).add(1, null, null);
        return first.tryProduce(null, batch.build());
    }
}
