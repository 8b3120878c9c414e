package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Brokers whose {@code producer.state.max.bytes} has room for 12 producer ids, and a reserve for 4 more. */
@VirtualTime
final class ProducerEvictionTest {
    private static final int LIMIT_BYTES = 16 * 320;

    private final TieredScript script = new TieredScript(Map.of("producer.state.max.bytes", "" + LIMIT_BYTES));
    private final List<ScriptedPartition> partitions = script.createTopic(
            "events", Collections.nCopies(4, List.of(1, 2, 3)), Map.of("remote.storage.enable", "false"));
    private final ScriptedPartition first = partitions.getFirst();

    @Test
    void redeployedProducersDisplaceOnlyIdleOnesOnEveryReplica() {
        ScriptedProducer transactional = script.producer("app");
        transactional.send(first, "open");
        ScriptedProducer busy = script.producer();
        ScriptedProducer idle = script.producer();
        idle.send(first, "once");
        for (int deployment = 0; deployment < 20; deployment++) {
            long offset = busy.send(first, "again");
            ScriptedProducer deployed = script.producer();
            partitions.forEach(partition -> deployed.send(partition, "hello"));
            assertEquals(offset, busy.resend(first).baseOffset());
        }
        script.run(1_000);
        for (int broker = 1; broker <= 3; broker++) {
            assertTrue(script.broker(broker).replicas().producerBudget().usedBytes() <= LIMIT_BYTES * 3 / 4);
            assertNull(first.replica(broker).log().producer(idle.id()));
            assertNotNull(first.replica(broker).log().producer(busy.id()));
            assertEquals(0, first.replica(broker).log().firstUnstableOffset());
        }
        assertEquals(first.replica(1).log().logEndOffset(), idle.send(first, "back"));
    }

    @Test
    void aNewProducerIsRefusedOnlyWhileOpenTransactionsFillTheLimit() {
        List<ScriptedProducer> open = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            ScriptedProducer producer = script.producer("app-" + i);
            partitions.forEach(partition -> producer.send(partition, "open"));
            open.add(producer);
        }
        long id = script.producer().id();
        assertEquals(ErrorCode.POLICY_VIOLATION.code(), produceAs(id));

        open.getFirst().commit();
        script.run(1_100);
        assertEquals(ErrorCode.NONE.code(), produceAs(id));
    }

    private short produceAs(long producerId) {
        var batch = new BatchBuilder().producer(producerId, (short) 0, 0).add(script.nowMs(), null, null);
        return first.tryProduce(null, batch.build()).errorCode();
    }
}
