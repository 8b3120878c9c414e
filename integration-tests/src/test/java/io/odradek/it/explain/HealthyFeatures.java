package io.odradek.it.explain;

import io.odradek.it.cluster.Await;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** Sets up clients that use every feature at once. Each is healthy, and most have a lag of old records that does not shrink. */
record HealthyFeatures(ExplainFixture fixture, ScenarioClients clients) {
    private static final Integer[] ALL = {1, 2, 3};

    void start() throws Exception {
        delayedTopic();
        transactions();
        compaction();
        unhurriedConsumers();
        shareGroup();
        quotasAndThrottles();
        clients.commit("streams-app", "ledger", 0, 5);
        clients.streamsMember("streams-app", "ledger");
        for (String group : List.of("delayed", "markers", "expired", "rare", "paused", "paused-manually", "busy")) {
            clients.awaitState(group, GroupState.STABLE, 1);
        }
        Await.until(
                "the streams group is stable",
                ExplainFixture.TIMEOUT,
                () -> fixture.admin().describeStreamsGroups(List.of("streams-app")).all().get().values().stream()
                        .allMatch(one -> one.groupState() == GroupState.STABLE));
        clients.awaitShareStart("workers", "jobs", 5);
        clients.awaitShareStart("rejecters", "jobs", 5);
    }

    /** A member that reads, and leaves the group's committed offset where it is. */
    private void reader(String group, String topic, long committed, Map<String, ?> more) throws Exception {
        clients.commit(group, topic, 0, committed);
        clients.member(group, topic, more, (_, _) -> {});
    }

    private void delayedTopic() throws Exception {
        fixture.topic("retry-1h", 1, Map.of("delivery.delay.ms", "3600000"), ALL);
        clients.backlog("retry-1h", 0, 20);
        reader("delayed", "retry-1h", 0, Map.of());
    }

    /** Five committed records and their marker, then aborted records and theirs. */
    private void transactions() throws Exception {
        fixture.topic("ledger", 1, 2, ALL);
        fixture.topic("expiring", 1, 2, ALL);
        fixture.topic("live", 1, 2, ALL);
        var producer = clients.producer(Map.of("transactional.id", "teller"));
        producer.initTransactions();
        long old = System.currentTimeMillis() - 600_000;
        producer.beginTransaction();
        for (int i = 0; i < 5; i++) {
            var _ = producer.send(new ProducerRecord<>("ledger", 0, old, "key", "committed"));
            var _ = producer.send(new ProducerRecord<>("expiring", 0, old, "key", "committed"));
        }
        producer.commitTransaction();
        producer.beginTransaction();
        for (int i = 0; i < 5; i++) {
            producer.send(new ProducerRecord<>("ledger", 0, old, "key", "aborted"))
                    .get();
        }
        producer.abortTransaction();
        clients.repeat(
                () -> {
                    producer.beginTransaction();
                    producer.send(new ProducerRecord<>("live", "value")).get();
                    Thread.sleep(300);
                    producer.commitTransaction();
                },
                () -> {});
        reader("markers", "ledger", 5, Map.of("isolation.level", "read_committed"));
        clients.commit("finished", "ledger", 0, 5);
        clients.member(
                "exactly-once",
                "live",
                Map.of("isolation.level", "read_committed"),
                (consumer, _) -> consumer.commitSync());
        // As after retention, the log starts just after the marker at which the group stopped.
        TopicPartition expiring = new TopicPartition("expiring", 0);
        Await.until(
                "the marker is written",
                ExplainFixture.TIMEOUT,
                () -> fixture.admin()
                                .listOffsets(Map.of(expiring, OffsetSpec.latest()))
                                .partitionResult(expiring)
                                .get()
                                .offset()
                        == 6);
        fixture.admin()
                .deleteRecords(Map.of(expiring, RecordsToDelete.beforeOffset(6)))
                .all()
                .get();
        reader("expired", "expiring", 5, Map.of());
    }

    /** A consumer that commits rarely has read past its offset, which lies in a compaction gap. */
    private void compaction() throws Exception {
        fixture.topic(
                "prices",
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "1000", "min.cleanable.dirty.ratio", "0.01"),
                ALL);
        clients.backlog("prices", 0, 30);
        var producer = clients.producer(Map.of());
        TopicPartition partition = new TopicPartition("prices", 0);
        Await.until("the topic is compacted", ExplainFixture.TIMEOUT, () -> {
            producer.send(new ProducerRecord<>("prices", "other", "rolls the segment"))
                    .get();
            return fixture.admin()
                            .listOffsets(Map.of(partition, OffsetSpec.forTimestamp(0)))
                            .partitionResult(partition)
                            .get()
                            .offset()
                    > 3;
        });
        reader("rare", "prices", 3, Map.of("client.id", "archiver"));
    }

    private void unhurriedConsumers() throws Exception {
        fixture.topic("orders", 1, 2, ALL);
        clients.backlog("orders", 0, 50);
        for (String group : List.of("paused", "paused-manually", "busy")) {
            clients.commit(group, "orders", 0, 10);
        }
        clients.member(
                "paused",
                "orders",
                Map.of(
                        "client.id",
                        "pauser",
                        "max.poll.records",
                        "1",
                        "enable.auto.commit",
                        "true",
                        "auto.commit.interval.ms",
                        "300"),
                (consumer, records) -> consumer.pause(records.partitions()));
        clients.member(
                "paused-manually",
                "orders",
                Map.of("client.id", "manual", "max.poll.records", "1", "group.protocol", "consumer"),
                (consumer, records) -> consumer.pause(records.partitions()));
        clients.member("busy", "orders", Map.of("client.id", "slow"), (_, records) -> {
            if (!records.isEmpty()) {
                new CountDownLatch(1).await();
            }
        });
    }

    /** The sixth record is due in an hour, and holds the start offsets back. */
    private void shareGroup() throws Exception {
        fixture.topic("jobs", 1, 2, ALL);
        fixture.topic("dlq.jobs", 1, Map.of("errors.deadletterqueue.group.enable", "true"), ALL);
        clients.backlog("jobs", 0, 5);
        var later = new ProducerRecord<>("jobs", 0, System.currentTimeMillis() - 600_000, "key", "later");
        later.headers()
                .add(
                        "delivery.time",
                        Long.toString(System.currentTimeMillis() + 3_600_000).getBytes(StandardCharsets.UTF_8));
        clients.producer(Map.of()).send(later).get();
        clients.backlog("jobs", 0, 5);
        fixture.alter(ConfigResource.Type.GROUP, "rejecters", "errors.deadletterqueue.topic.name", "dlq.jobs");
        clients.shareMember("workers", "jobs", AcknowledgeType.ACCEPT);
        clients.shareMember("rejecters", "jobs", AcknowledgeType.REJECT);
    }

    /** A quota that is not reached, and the throttle of a completed reassignment. */
    private void quotasAndThrottles() throws Exception {
        fixture.admin()
                .alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "archiver")),
                        List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 1e7)))))
                .all()
                .get();
        fixture.topic("moved", 1, Map.of("follower.replication.throttled.replicas", "*"), 1);
        clients.backlog("moved", 0, 20);
        fixture.alter(ConfigResource.Type.BROKER, "2", "follower.replication.throttled.rate", "1000000");
        fixture.onScenarioEnd(
                () -> fixture.alter(ConfigResource.Type.BROKER, "2", "follower.replication.throttled.rate", null));
        fixture.admin()
                .alterPartitionReassignments(Map.of(
                        new TopicPartition("moved", 0), Optional.of(new NewPartitionReassignment(List.of(1, 2)))))
                .all()
                .get();
        fixture.awaitIsr("moved", 2);
    }
}
