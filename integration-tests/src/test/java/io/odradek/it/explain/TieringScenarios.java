package io.odradek.it.explain;

import static org.apache.kafka.common.config.ConfigResource.Type.BROKER;
import static org.apache.kafka.common.config.ConfigResource.Type.TOPIC;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.MinioServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/** Scenarios for {@code kafka-explain.sh} with tiered topics, in the directory store that the nodes share. */
record TieringScenarios(ExplainFixture fixture, ScenarioClients clients, DiagnosisChecker checker) {
    private static final String COPY_RATE = "remote.log.manager.copy.max.bytes.per.second";
    private static final int RECORDS = 3_000;

    /** Creates a topic whose first records are only in the store. */
    private void archive(String topic, Integer... replicas) throws Exception {
        fixture.topic(
                topic,
                1,
                Map.of(
                        "remote.storage.enable", "true",
                        "local.retention.bytes", "1500000",
                        "segment.bytes", "1048576",
                        "remote.copy.max.age.ms", "100"),
                replicas);
        clients.backlog(topic, 0, RECORDS);
        var partition = new TopicPartition(topic, 0);
        Await.until(
                "the first records of " + topic + " are only in the store",
                ExplainFixture.TIMEOUT,
                () -> offset(partition, OffsetSpec.earliestLocal()) > 0
                        && offset(partition, OffsetSpec.latestTiered()) == RECORDS - 1);
    }

    private long offset(TopicPartition partition, OffsetSpec spec) throws Exception {
        return fixture.admin()
                .listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private void awaitProblem(String cause, String... question) {
        List<String> args = new ArrayList<>(
                List.of("--bootstrap-server", fixture.cluster().bootstrap(), "--json", "--sample-ms", "200"));
        args.addAll(List.of(question));
        Await.until(
                "the brokers notice " + cause,
                ExplainFixture.TIMEOUT,
                () -> ExplainResult.run(args).alarms().contains(cause));
    }

    private void reader(String group, String topic) throws Exception {
        clients.commit(group, topic, 0, 0);
        clients.member(group, topic, Map.of("max.poll.records", 1), (consumer, _) -> {
            consumer.commitSync();
            Thread.sleep(100);
        });
        clients.awaitState(group, GroupState.STABLE, 1);
    }

    void healthyAndPlans() throws Exception {
        archive("archive", 1, 2, 3);
        reader("auditor", "archive");
        clients.awaitCommit("auditor", "archive", 0, 1);
        checker.check(
                "Control: a tiered topic, and a consumer that reads from the store",
                ExpectedDiagnosis.noAlarm("tiering-state", "Tiered: archive-0"));
        checker.check(
                "Control: that consumer's group",
                ExpectedDiagnosis.noAlarm("reading-remote", "archive-0"),
                "--group",
                "auditor");
        checker.check(
                "Plan: a smaller local retention",
                ExpectedDiagnosis.noAlarm("would-free-disk", "No record would be lost"),
                "--topic",
                "archive",
                "--set",
                "local.retention.bytes=1000");
        checker.check(
                "Plan: a retention above the local size, and below the whole log's",
                ExpectedDiagnosis.passing("would-delete", "includes the records in the object store", ""),
                "--topic",
                "archive",
                "--set",
                "retention.bytes=2500000");
        checker.check(
                "Plan: switch tiering off",
                ExpectedDiagnosis.passing("would-recall", "No record would be lost", ""),
                "--topic",
                "archive",
                "--set",
                "remote.storage.enable=false");
        checker.check(
                "Plan: switch tiering off, and delete the remote records",
                ExpectedDiagnosis.problem("would-delete-remote", "have not read them all: auditor", "without loss"),
                "--topic",
                "archive",
                "--set",
                "remote.storage.enable=false",
                "--set",
                "remote.log.delete.on.disable=true");
    }

    private Path firstObject(String topic) throws Exception {
        String id = fixture.admin()
                .describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next()
                .topicId()
                .toString();
        try (var files = Files.walk(fixture.store())) {
            return files.filter(file -> file.toString().contains(id)
                            && String.valueOf(file.getFileName()).matches("0{20}-.*\\.data"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    void damagedObject() throws Exception {
        archive("ledger", 1, 2, 3);
        Path object = firstObject("ledger");
        byte[] intact = Files.readAllBytes(object);
        byte[] corrupt = intact.clone();
        corrupt[200] ^= 1;
        Files.write(object, corrupt);
        reader("replay", "ledger");
        checker.check(
                "An object is corrupt, and a consumer waits for it",
                ExpectedDiagnosis.problem("object-corrupt", "their consumers: replay", "Put the object back"),
                "--group",
                "replay");
        Files.write(object, intact);
        clients.awaitCommit("replay", "ledger", 0, 1);
    }

    void missingObject() throws Exception {
        archive("journal", 1, 2, 3);
        Files.delete(firstObject("journal"));
        List<String> audit = List.of("--bootstrap-server", fixture.cluster().bootstrap(), "--json", "--audit");
        assertTrue(ExplainResult.run(audit).alarms().contains("remote-records-lost"));
        reader("importer", "journal");
        checker.check(
                "An object was deleted from the store",
                ExpectedDiagnosis.problem("object-missing", "their consumers: importer", "lifecycle rule"));
    }

    void wrongStores() throws Exception {
        archive("photos", 3, 1, 2);
        Path own =
                Files.createDirectories(fixture.cluster().node(3).config().dir().resolve("own-store"));
        fixture.restartWith(3, Map.of("remote.log.storage.url", own.toString()));
        fixture.awaitBalanced();
        checker.check(
                "A broker's store is a directory of its own",
                ExpectedDiagnosis.problem("store-not-shared", "on broker 3", "shared file system"));

        String endpoint = "http://" + fixture.refusingPort();
        fixture.restartWith(3, MinioServer.propertiesFor(endpoint));
        fixture.awaitBalanced();
        awaitProblem("store-unreachable");
        reader("gallery", "photos");
        checker.check(
                "The S3 server refuses connections, and a consumer waits for it",
                ExpectedDiagnosis.problem("store-unreachable", "their consumers: gallery", "retry by themselves"));
    }

    void heldUploads() throws Exception {
        archive("trades", 1, 2, 3);
        var producer = clients.producer(Map.of("transactional.id", "settlement", "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("trades", "open")).get();
        clients.backlog("trades", 0, RECORDS);
        awaitProblem("upload-blocked", "--topic", "trades");
        checker.check(
                "An open transaction holds back uploads",
                ExpectedDiagnosis.passing("upload-blocked", "settlement", "describe-producers", "transaction-open"),
                "--topic",
                "trades");
        checker.runNextStepsAndExpect(Integer.toString(RECORDS));

        fixture.alter(BROKER, "1", COPY_RATE, "1000");
        fixture.onScenarioEnd(() -> fixture.alter(BROKER, "1", COPY_RATE, null));
        producer.commitTransaction();
        checker.check(
                "The upload quota is too low",
                ExpectedDiagnosis.passing("upload-throttled", "Broker 1", COPY_RATE),
                "--topic",
                "trades");
        checker.runNextSteps();
    }

    void recall() throws Exception {
        archive("retired", 1, 2, 3);
        fixture.cluster().node(3).stop(ExplainFixture.TIMEOUT);
        fixture.alter(TOPIC, "retired", "remote.storage.enable", "false");
        checker.check(
                "Tiering is switched off while a replica's broker is down",
                ExpectedDiagnosis.problem("recall-running", "retired-0", "every replica's broker", "broker-down"),
                "--topic",
                "retired");
    }
}
