package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.LogRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Settings for flushing, producer expiry and delayed records reach the logs. */
@Timeout(90)
final class LogSettingsTest {
    @TempDir
    private Path directory;

    @Test
    void everyReplicaFlushesBeforeItAcknowledgesTheLastOfFlushMessages() throws Exception {
        try (var cluster = new DataPathCluster(directory, 2, Durability.PAGE_CACHE)) {
            var topic = TestTopic.create(cluster, "t", List.of(1, 2), Map.of("flush.messages", "2"));
            for (int slow : List.of(1, 2)) {
                long end = 2L * slow;
                CountDownLatch syncs = cluster.broker(slow).disk().holdSyncs();
                var second = new FutureTask<>(() -> {
                    topic.put("b", "2");
                    return true;
                });
                try {
                    topic.put("a", "1");
                    Thread.ofPlatform().start(second);
                    topic.await(3 - slow, "is flushed", log -> log.flushedOffset() == end);
                    assertFalse(second.isDone());
                } finally {
                    syncs.countDown();
                }
                assertTrue(second.get() && topic.holds(slow, log -> log.flushedOffset() == end));
            }
        }
    }

    @Test
    void theFlushIntervalOfTheBrokerAppliesUnlessTheTopicHasOne() throws Exception {
        try (var cluster =
                new DataPathCluster(directory, 1, Durability.PAGE_CACHE, Map.of("log.flush.interval.ms", "20"))) {
            var lazy = TestTopic.create(cluster, "lazy", List.of(1), Map.of("flush.ms", "600000"));
            var eager = TestTopic.create(cluster, "eager", List.of(1), Map.of());
            lazy.put("a", "1");
            eager.put("a", "1");
            eager.await(1, "is flushed", log -> log.flushedOffset() == 1);
            assertTrue(lazy.holds(1, log -> log.flushedOffset() == 0));
        }
    }

    @Test
    void producersExpireAtTheirOwnCheckInterval() throws Exception {
        var settings = Map.of(
                "producer.id.expiration.ms",
                "1",
                "producer.id.expiration.check.interval.ms",
                "20",
                "log.initial.task.delay.ms",
                "300000");
        try (var cluster = new DataPathCluster(directory, 1, Durability.SYNC, settings)) {
            var topic = TestTopic.create(cluster, "t", List.of(1), Map.of());
            topic.produce(new BatchBuilder().producer(7, (short) 0, 0).add(1000, null, null));
            topic.await(1, "has no producers", log -> log.producerCount() == 0);
        }
    }

    @Test
    void retentionKeepsRecordsThatAreNotDue() throws Exception {
        try (var cluster = new DataPathCluster(
                directory,
                1,
                Durability.SYNC,
                Map.of("log.retention.ms", "1", "log.retention.check.interval.ms", "20"))) {
            var delayed = TestTopic.create(cluster, "delayed", List.of(1), Map.of("delivery.delay.ms", "600000"));
            var scheduled = TestTopic.create(cluster, "scheduled", List.of(1), Map.of());
            var plain = TestTopic.create(cluster, "plain", List.of(1), Map.of());
            long nowMs = System.currentTimeMillis();
            delayed.put("a", "1");
            scheduled.produce(new BatchBuilder()
                    .add(
                            nowMs,
                            null,
                            null,
                            List.of(new LogRecord.Header(
                                    "delivery.time", TestTopic.utf8(Long.toString(nowMs + 600_000))))));
            for (long end : List.of(1L, 2L)) {
                plain.put("a", "1");
                plain.await(1, "is empty", log -> log.logStartOffset() == end);
            }
            assertTrue(delayed.holds(1, log -> log.logStartOffset() == 0));
            assertTrue(scheduled.holds(1, log -> log.logStartOffset() == 0));
        }
    }
}
