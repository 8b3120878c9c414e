package io.odradek.it.explain;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.it.cluster.Await;
import io.odradek.tools.explain.facts.DamagedReplica;
import io.odradek.tools.explain.gather.DataIntegrity;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Scenarios for {@code kafka-explain.sh} in which a feature makes a healthy client look stuck, or a fault looks like the client's. */
record FeatureScenarios(ExplainFixture fixture, ScenarioClients clients, DiagnosisChecker checker) {

    /** A healthy cluster that uses every feature, and then faults on that same cluster. */
    void everyFeature() throws Exception {
        fixture.onScenarioEnd(checker.sampleFor(1_200));
        new HealthyFeatures(fixture, clients).start();
        checker.check("Control: every feature at once", ExpectedDiagnosis.noAlarm("consumer-paused", "Group paused "));
        healthyGroup("a consumer of a delayed topic", "delayed", "group-state", "delivery.delay.ms: 20 records");
        healthyGroup(
                "no members, and only markers and aborted records left",
                "finished",
                "group-state",
                "returned no record");
        healthyGroup(
                "rare commits, at an offset that compaction removed", "rare", "consumer-reading", "keeps fetching");
        healthyGroup(
                "a share group with a record that is not due", "workers", "group-state", "delivery.time: at least 1");
        healthyGroup("a streams group at a transaction marker", "streams-app", "group-state", "has 1 member");

        corruptBatch();
        futureTimestamp();
        missingDeadLetterTopic();
    }

    private void healthyGroup(String situation, String group, String cause, String text) {
        checker.check("Control: " + situation, ExpectedDiagnosis.noAlarm(cause, text), "--group", group);
    }

    /** Writes ten batches of one record each, and flips a bit in the sixth on broker 1. */
    private void writeAndCorrupt(String topic) throws Exception {
        var producer = clients.producer(Map.of());
        for (int i = 0; i < 10; i++) {
            // The last is too large for the tail buffer, so that the broker writes all ten and reads them from the
            // file.
            String value = "x".repeat(i < 9 ? 1_000 : 300_000);
            producer.send(new ProducerRecord<>(topic, 0, System.currentTimeMillis() - 600_000, "key", value))
                    .get();
        }
        Path segment = fixture.logDirectory(1, topic).resolve(topic + "-0/00000000000000000000.log");
        try (var file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(5 * 1_073 + 500);
            file.write('y');
        }
    }

    private void corruptBatch() throws Exception {
        fixture.topic("fragile", 1, 1, 1);
        writeAndCorrupt("fragile");
        clients.commit("victim", "fragile", 0, 5);
        clients.member("victim", "fragile", Map.of("client.id", "victim"), (_, _) -> {});
        clients.awaitState("victim", GroupState.STABLE, 1);
        checker.check(
                "A consumer waits at a corrupt batch of the only replica",
                ExpectedDiagnosis.problem("corrupt-batch", "through no fault of their consumers: victim", "disk"),
                "--group",
                "victim");
        Await.until(
                "the console's health check finds it",
                ExplainFixture.TIMEOUT,
                () -> DataIntegrity.check(
                                fixture.cluster().client(Map.of()),
                                fixture.admin().describeCluster().nodes().get(),
                                ExplainFixture.TIMEOUT)
                        .damaged()
                        .stream()
                        .anyMatch(one -> one.partition().topic().equals("fragile")
                                && one.offset() == 5
                                && one.state() == DamagedReplica.State.UNREPAIRED));

        fixture.topic("sturdy", 1, 2, 1, 2, 3);
        writeAndCorrupt("sturdy");
        clients.commit("auditor", "sturdy", 0, 5);
        checker.check(
                "A corrupt batch that nothing has read yet, with three replicas",
                // This check cannot be retried, because it starts the repair. So it allows what a busy machine causes.
                ExpectedDiagnosis.problem(
                        "corrupt-batch",
                        "sturdy-0",
                        "disk",
                        "data-repaired",
                        "not-learned",
                        "disk-slow",
                        "follower-slow"),
                "--group",
                "auditor");
        checker.check(
                "That batch has been repaired",
                ExpectedDiagnosis.passing("data-repaired", "sturdy-0 on broker 1", "Check the disk"),
                "--topic",
                "sturdy");
    }

    private void futureTimestamp() throws Exception {
        fixture.topic("sensor", 1, Map.of("retention.ms", "60000"), 1, 2, 3);
        clients.backlog("sensor", 0, 3);
        clients.producer(Map.of())
                .send(new ProducerRecord<>("sensor", 0, System.currentTimeMillis() + 3_000_000, "key", "wrong clock"))
                .get();
        checker.check(
                "A timestamp in the future pins retention",
                ExpectedDiagnosis.passing("future-timestamp", "begin at offset 3", "message.timestamp.after.max.ms"),
                "--topic",
                "sensor");
    }

    private void missingDeadLetterTopic() throws Exception {
        fixture.topic("tasks", 1, 2, 1, 2, 3);
        clients.backlog("tasks", 0, 150);
        fixture.alter(ConfigResource.Type.GROUP, "crew", "errors.deadletterqueue.topic.name", "dlq.tasks");
        fixture.alter(ConfigResource.Type.GROUP, "crew", "share.partition.max.record.locks", "100");
        clients.shareMember("crew", "tasks", AcknowledgeType.REJECT);
        clients.awaitShareStart("crew", "tasks", 0);
        clients.streamsMember("orphan-app", "no-such-source");
        checker.check(
                "A streams group's source topic does not exist",
                ExpectedDiagnosis.problem("streams-not-ready", "do not exist: no-such-source", "--list"),
                "--group",
                "orphan-app");
        checker.check(
                "All these faults at once, among the healthy clients",
                ExpectedDiagnosis.problem(
                        "corrupt-batch",
                        "fragile-0",
                        "backup",
                        "data-repaired",
                        "future-timestamp",
                        "dead-letter-blocked",
                        "streams-not-ready"));
        checker.check(
                "A share group's dead-letter topic does not exist",
                ExpectedDiagnosis.problem(
                        "dead-letter-blocked", "members receive no more records", "--create --topic dlq.tasks"),
                "--group",
                "crew");
        fixture.adopt("dlq.tasks");
        checker.runNextSteps();
        clients.awaitShareStart("crew", "tasks", 150);
    }

    void hiddenTransaction() throws Exception {
        fixture.topic("salaries", 1, 2, 1, 2, 3);
        var producer = clients.producer(Map.of("transactional.id", "secret"));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("salaries", "open")).get();
        var acl = new AclBinding(
                new ResourcePattern(ResourceType.TRANSACTIONAL_ID, "secret", PatternType.LITERAL),
                new AccessControlEntry("User:clerk", "*", AclOperation.ALL, AclPermissionType.ALLOW));
        fixture.admin().createAcls(List.of(acl)).all().get();
        fixture.onScenarioEnd(
                () -> fixture.admin().deleteAcls(List.of(acl.toFilter())).all().get());
        checker.check(
                "ACLs hide the id of an open transaction",
                new ExpectedDiagnosis(3, "not-authorized", "open transactions", "kafka-acls.sh", Set.of()),
                "--topic",
                "salaries");
    }

    void leakedGroups() throws Exception {
        fixture.topic("events", 1, 2, 1, 2, 3);
        List<String> leaked = new ArrayList<>();
        fixture.onScenarioEnd(
                () -> fixture.admin().deleteConsumerGroups(leaked).all().get());
        var offset = Map.of(new TopicPartition("events", 0), new OffsetAndMetadata(0, "x".repeat(4_000)));
        assertThrows(ExecutionException.class, () -> {
            while (leaked.size() < 2_000) {
                String group = "job-" + leaked.size();
                fixture.admin().alterConsumerGroupOffsets(group, offset).all().get();
                leaked.add(group);
            }
        });
        checker.check(
                "An application leaks group ids",
                ExpectedDiagnosis.problem("limit-reached", "group.coordinator.state.max.bytes", "leaks them"));
    }
}
