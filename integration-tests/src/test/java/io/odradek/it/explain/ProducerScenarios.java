package io.odradek.it.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.Await;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * Scenarios for {@code kafka-explain.sh} with throttled or rejected producers, open transactions and config changes.
 */
record ProducerScenarios(ExplainFixture fixture, ScenarioClients clients, DiagnosisChecker checker) {

    void quotas() throws Exception {
        fixture.topic("bulk", 1, 2, 1, 2, 3);
        clients.backlog("bulk", 0, 2000);
        limit("exporter", "consumer_byte_rate");
        AutoCloseable member = clients.member(
                "export",
                "bulk",
                Map.of("client.id", "exporter", "max.partition.fetch.bytes", "16384"),
                (consumer, _) -> consumer.commitSync());
        clients.awaitCommit("export", "bulk", 0, 60);
        checker.check(
                "A consumer reaches its quota",
                ExpectedDiagnosis.passing("quota-reached", "consumer_byte_rate of client id 'exporter'", "raise it"),
                "--group",
                "export");
        member.close();
        limit("importer", "producer_byte_rate");
        clients.keepProducing("bulk", 10_000, Map.of("client.id", "importer"));
        checker.check(
                "A producer reaches its quota",
                ExpectedDiagnosis.passing("quota-reached", "producer_byte_rate of client id 'importer'", "raise it"),
                "--topic",
                "bulk");
        checker.runNextStepsAndExpect("producer_byte_rate=20000");
    }

    private void limit(String client, String quota) throws Exception {
        fixture.admin()
                .alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, client)),
                        List.of(new ClientQuotaAlteration.Op(quota, 20_000.0)))))
                .all()
                .get();
    }

    void hotThenTooLarge() throws Exception {
        fixture.topic("tenants", 4, 2, 1, 2, 3);
        Set<String> outcomes = clients.keepProducing("tenants", 50_000, Map.of());
        checker.check(
                "All records go to one partition",
                ExpectedDiagnosis.passing("hot-partition", "tenants-0 took 100 %", "keys"),
                "--topic",
                "tenants");
        fixture.alter(ConfigResource.Type.TOPIC, "tenants", "max.message.bytes", "10000");
        Await.until("a rejected write", ExplainFixture.TIMEOUT, () -> outcomes.contains("RecordTooLargeException"));
        checker.check(
                "Records are larger than the topic allows",
                ExpectedDiagnosis.passing("writes-refused", "MESSAGE_TOO_LARGE", "max.message.bytes"),
                "--topic",
                "tenants");
    }

    void transactions() throws Exception {
        fixture.topic("payments", 1, 2, 1, 2, 3);
        clients.backlog("payments", 0, 7);
        clients.member(
                "books",
                "payments",
                Map.of("isolation.level", "read_committed"),
                (consumer, _) -> consumer.commitSync());
        leaveOpen("till-1");
        clients.awaitCommit("books", "payments", 0, 7);
        checker.check(
                "A producer leaves its transaction open",
                ExpectedDiagnosis.passing("transaction-open", "offset 7 of payments-0", "--transactional-id till-1"),
                "--group",
                "books");
        checker.runNextStepsAndExpect("Ongoing");
        clients.producer(Map.of("transactional.id", "till-1")).initTransactions();
        clients.awaitCommit("books", "payments", 0, 18);

        long start = leaveOpen("till-2");
        fixture.admin().deleteTopics(List.of("__transaction_state")).all().get();
        Await.until(
                "the coordinators list no transactions",
                ExplainFixture.TIMEOUT,
                () -> fixture.admin().listTransactions().all().get().isEmpty());
        checker.check(
                "A transaction hangs, its coordinator's state deleted",
                ExpectedDiagnosis.problem("transaction-hanging", "payments-0", "--start-offset " + start));
        checker.runNextSteps();
        clients.awaitCommit("books", "payments", 0, start + 11);
    }

    private long leaveOpen(String id) throws Exception {
        var producer = clients.producer(Map.of("transactional.id", id, "transaction.timeout.ms", "600000"));
        producer.initTransactions();
        producer.beginTransaction();
        long start =
                producer.send(new ProducerRecord<>("payments", "open")).get().offset();
        clients.backlog("payments", 0, 10);
        return start;
    }

    void changes() throws Exception {
        fixture.topic("history", 1, 2, 1, 2, 3);
        clients.backlog("history", 0, 40);
        clients.producer(Map.of())
                .send(new ProducerRecord<>("history", "fresh"))
                .get();
        checker.check(
                "Plan: a shorter retention for all brokers",
                ExpectedDiagnosis.passing("would-delete", "40 records of history-0", "copy"),
                "--broker-defaults",
                "--set",
                "log.retention.ms=500000");
        clients.commit("report", "history", 0, 10);
        checker.check(
                "Plan: a shorter retention ahead of a group",
                ExpectedDiagnosis.problem("would-delete-unread", "Up to 40 records", "--group report"),
                "--topic",
                "history",
                "--set",
                "retention.ms=500000");
        checker.check(
                "Plan: an invalid value",
                ExpectedDiagnosis.problem("config-refused", "soon", "--describe"),
                "--topic",
                "history",
                "--set",
                "retention.ms=soon");
        checker.check(
                "Plan: a key that is only read at startup",
                ExpectedDiagnosis.problem("needs-restart", "num.partitions", "--stop 2"),
                "--broker",
                "2",
                "--set",
                "num.partitions=6");
        checker.check(
                "Plan: turn compaction on",
                ExpectedDiagnosis.passing("config-accepted", "at once", "--alter", "would-compact"),
                "--topic",
                "history",
                "--set",
                "cleanup.policy=compact,delete");
        assertEquals(
                List.of("604800000", "delete"),
                List.of(value("retention.ms"), value("cleanup.policy")),
                "a diagnosis changes nothing");
        checker.runNextSteps();
        Await.until(
                "the change is made",
                ExplainFixture.TIMEOUT,
                () -> value("cleanup.policy").equals("compact,delete"));
    }

    private String value(String key) throws Exception {
        return fixture.admin()
                .describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, "history")))
                .all()
                .get()
                .values()
                .iterator()
                .next()
                .get(key)
                .value();
    }
}
