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

/** Producers that are held back or hold others back, and changes of configuration. */
record ProducerScenes(Stage stage, Actors actors, Judge judge) {

    void quotas() throws Exception {
        stage.topic("bulk", 1, 2, 1, 2, 3);
        actors.backlog("bulk", 0, 2000);
        limit("exporter", "consumer_byte_rate");
        AutoCloseable member = actors.member(
                "export",
                "bulk",
                Map.of("client.id", "exporter", "max.partition.fetch.bytes", "16384"),
                (consumer, _) -> consumer.commitSync());
        actors.awaitCommit("export", "bulk", 0, 60);
        judge.ask(
                "A consumer reaches its quota",
                Expected.passing("quota-reached", "consumer_byte_rate of client id 'exporter'", "raise it"),
                "--group",
                "export");
        member.close();
        limit("importer", "producer_byte_rate");
        actors.keepWriting("bulk", 10_000, Map.of("client.id", "importer"));
        judge.ask(
                "A producer reaches its quota",
                Expected.passing("quota-reached", "producer_byte_rate of client id 'importer'", "raise it"),
                "--topic",
                "bulk");
        judge.followAndSee("producer_byte_rate=20000");
    }

    private void limit(String client, String quota) throws Exception {
        stage.admin()
                .alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, client)),
                        List.of(new ClientQuotaAlteration.Op(quota, 20_000.0)))))
                .all()
                .get();
    }

    void hotThenTooLarge() throws Exception {
        stage.topic("tenants", 4, 2, 1, 2, 3);
        Set<String> outcomes = actors.keepWriting("tenants", 50_000, Map.of());
        judge.ask(
                "All records go to one partition",
                Expected.passing("hot-partition", "tenants-0 took 100 %", "keys"),
                "--topic",
                "tenants");
        stage.alter(ConfigResource.Type.TOPIC, "tenants", "max.message.bytes", "10000");
        Await.until("a refused write", Stage.SOON, () -> outcomes.contains("RecordTooLargeException"));
        judge.ask(
                "Records are larger than the topic allows",
                Expected.passing("writes-refused", "MESSAGE_TOO_LARGE", "max.message.bytes"),
                "--topic",
                "tenants");
    }

    void transactions() throws Exception {
        stage.topic("payments", 1, 2, 1, 2, 3);
        actors.backlog("payments", 0, 7);
        actors.member(
                "books",
                "payments",
                Map.of("isolation.level", "read_committed"),
                (consumer, _) -> consumer.commitSync());
        leaveOpen("till-1");
        actors.awaitCommit("books", "payments", 0, 7);
        judge.ask(
                "A producer leaves its transaction open",
                Expected.passing("transaction-open", "offset 7 of payments-0", "--transactional-id till-1"),
                "--group",
                "books");
        judge.follow();
        actors.awaitCommit("books", "payments", 0, 18);

        long start = leaveOpen("till-2");
        stage.admin().deleteTopics(List.of("__transaction_state")).all().get();
        Await.until(
                "the coordinators forget",
                Stage.SOON,
                () -> stage.admin().listTransactions().all().get().isEmpty());
        judge.ask(
                "A transaction hangs, its coordinator's state deleted",
                Expected.problem("transaction-hanging", "payments-0", "--start-offset " + start));
        judge.follow();
        actors.awaitCommit("books", "payments", 0, start + 11);
    }

    private long leaveOpen(String id) throws Exception {
        var producer = actors.producer(Map.of("transactional.id", id, "transaction.timeout.ms", "600000"));
        producer.initTransactions();
        producer.beginTransaction();
        long start =
                producer.send(new ProducerRecord<>("payments", "open")).get().offset();
        actors.backlog("payments", 0, 10);
        return start;
    }

    void changes() throws Exception {
        stage.topic("history", 1, 2, 1, 2, 3);
        actors.backlog("history", 0, 40);
        actors.producer(Map.of()).send(new ProducerRecord<>("history", "fresh")).get();
        judge.ask(
                "Plan: a shorter retention for all brokers",
                Expected.passing("would-delete", "40 records of history-0", "copy"),
                "--broker-defaults",
                "--set",
                "log.retention.ms=500000");
        actors.commit("report", "history", 0, 10);
        judge.ask(
                "Plan: a shorter retention ahead of a group",
                Expected.problem("would-delete-unread", "Up to 40 records", "--group report"),
                "--topic",
                "history",
                "--set",
                "retention.ms=500000");
        judge.ask(
                "Plan: a value that makes no sense",
                Expected.problem("config-refused", "soon", "--describe"),
                "--topic",
                "history",
                "--set",
                "retention.ms=soon");
        judge.ask(
                "Plan: a key that is read at the start",
                Expected.problem("needs-restart", "num.partitions", "--stop 2"),
                "--broker",
                "2",
                "--set",
                "num.partitions=6");
        judge.ask(
                "Plan: turn compaction on",
                Expected.passing("config-accepted", "at once", "--alter", "would-compact"),
                "--topic",
                "history",
                "--set",
                "cleanup.policy=compact,delete");
        assertEquals(
                List.of("604800000", "delete"),
                List.of(value("retention.ms"), value("cleanup.policy")),
                "asking changes nothing");
        judge.follow();
        Await.until(
                "the change is made", Stage.SOON, () -> value("cleanup.policy").equals("compact,delete"));
    }

    private String value(String key) throws Exception {
        return stage.admin()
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
