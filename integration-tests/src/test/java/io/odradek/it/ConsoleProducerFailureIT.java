package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** {@code kafka-console-producer.sh}, with a small heap, exits instead of hanging. */
@SideBySide
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ConsoleProducerFailureIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final TopicPartition LINES = new TopicPartition("lines", 0);

    private final ProcessCluster cluster = ProcessCluster.start(ClusterSpec.combined("console-producer", 1));

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    @Test
    void aPausedBrokerBlocksTheInputUntilMaxBlockMs() throws Exception {
        cluster.createTopic(LINES.topic(), 1, 1, Map.of());
        var producing = new FutureTask<>(producer("1\n".repeat(10_000_000))::run);
        Thread.ofPlatform().daemon().start(producing);
        Await.until("the first records are written", TIMEOUT, () -> producing.isDone() || endOffset() > 0);
        cluster.node(1).pause();
        try {
            Command.Result result = producing.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            assertEquals(1, result.status(), result::toString);
            assertTrue(
                    result.err().contains("max.block.ms")
                            && result.err().contains("records were not written")
                            && result.err().lines().count() < 100,
                    result::toString);
        } finally {
            cluster.node(1).resume();
        }
    }

    @Test
    void anExhaustedHeapEndsTheCommand() {
        Command.Result result = producer("x".repeat(40 << 20)).run();
        assertEquals(3, result.status(), result::toString);
        assertEquals("", result.out());
        assertTrue(result.err().contains("\nThis command is exiting because"), result::toString);
    }

    private Command producer(String input) {
        return Command.script(
                        cluster.distribution(),
                        "kafka-console-producer.sh",
                        "--bootstrap-server=" + cluster.bootstrap(),
                        "--topic=" + LINES.topic(),
                        "--max-block-ms=3000")
                .environment(Map.of("KAFKA_HEAP_OPTS", "-Xmx64m"))
                .input(input)
                .within(TIMEOUT);
    }

    private long endOffset() throws Exception {
        return cluster.admin()
                .listOffsets(Map.of(LINES, OffsetSpec.latest()))
                .partitionResult(LINES)
                .get()
                .offset();
    }
}
