package io.odradek.it.explain;

import io.odradek.it.cluster.Await;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/** Scenarios for {@code kafka-explain.sh} with consumer groups that make no progress. */
record GroupScenarios(ExplainFixture fixture, ScenarioClients clients, DiagnosisChecker checker) {

    void poison() throws Exception {
        fixture.onScenarioEnd(checker.sampleFor(1_200));
        String group = "ann's billing";
        TopicPartition bad = new TopicPartition("invoices", 1);
        fixture.topic("invoices", 2, 2, 1, 2, 3);
        clients.backlog("invoices", 1, 50);
        clients.keepProducing("invoices", 100, Map.of());
        AutoCloseable member = clients.member(group, "invoices", Map.of(), (consumer, records) -> {
            records.records(bad).stream()
                    .filter(one -> one.value().startsWith("record 17 "))
                    .forEach(one -> consumer.seek(bad, one.offset()));
            consumer.commitSync();
            Thread.sleep(100);
        });
        clients.awaitCommit(group, "invoices", 1, 17);
        checker.check(
                "A consumer retries one record forever",
                ExpectedDiagnosis.problem("poison-message", "offset 17 of invoices-1", "--to-offset 18"));
        member.close();
        clients.awaitState(group, GroupState.EMPTY, 0);
        checker.runNextStepsAndExpect("record 17 ");
        clients.awaitCommit(group, "invoices", 1, 18);
        checker.check(
                "All consumers of a group have exited",
                ExpectedDiagnosis.problem("group-empty", "no members", "Start its consumers"),
                "--group",
                group);
    }

    void blocked(String protocol, GroupState rebalancing) throws Exception {
        String group = "mail-" + protocol;
        fixture.topic("letters", 2, 2, 1, 2, 3);
        for (int partition = 0; partition < 2; partition++) {
            clients.backlog("letters", partition, 20);
            clients.commit(group, "letters", partition, 5);
        }
        AtomicBoolean blocked = new AtomicBoolean();
        clients.member(group, "letters", Map.of("group.protocol", protocol), (_, records) -> {
            if (!records.isEmpty()) {
                blocked.set(true);
                new CountDownLatch(1).await();
            }
        });
        Await.until("the consumer blocks", ExplainFixture.TIMEOUT, blocked::get);
        checker.check(
                "A consumer blocks between polls (" + protocol + " protocol)",
                ExpectedDiagnosis.problem("consumer-stalled", "30 records", "thread dump"),
                "--group",
                group);
        checker.runNextStepsAndExpect("letters");
        clients.member(group, "letters", Map.of("group.protocol", protocol, "client.id", "newcomer"), (_, _) -> {});
        clients.awaitState(group, rebalancing, 2);
        checker.check(
                "A rebalance waits for a blocked member (" + protocol + " protocol)",
                ExpectedDiagnosis.problem("rebalance-stuck", "worker at", "restart it"),
                "--group",
                group);
        checker.runNextSteps();
    }

    void slow() throws Exception {
        fixture.topic("images", 1, 2, 1, 2, 3);
        clients.backlog("images", 0, 500);
        clients.keepProducing("images", 100, Map.of());
        clients.member("resize", "images", Map.of("max.poll.records", "1"), (consumer, _) -> {
            Thread.sleep(500);
            consumer.commitSync();
        });
        clients.member("index", "images", Map.of("enable.auto.commit", "true", "client.id", "indexer"), (_, _) -> {});
        clients.awaitCommit("resize", "images", 0, 1);
        checker.check(
                "A consumer is slower than the producer",
                ExpectedDiagnosis.passing("group-slow", "images-0", "add partitions"),
                "--group",
                "resize");
        clients.awaitCommit("index", "images", 0, 500);
        checker.check(
                "Control: a group that commits every 5 s",
                ExpectedDiagnosis.passing("group-state", "1 member", ""),
                "--group",
                "index");
    }

    void wrongOffsetsAndNames() throws Exception {
        fixture.topic("events", 1, 2, 1, 2, 3);
        clients.backlog("events", 0, 100);
        clients.commit("audit", "events", 0, 10);
        fixture.admin()
                .deleteRecords(Map.of(new TopicPartition("events", 0), RecordsToDelete.beforeOffset(60)))
                .all()
                .get();
        checker.check(
                "Records were deleted before a group read them",
                ExpectedDiagnosis.problem("offset-out-of-range", "50 records went unread", "--to-earliest"),
                "--group",
                "audit");
        checker.runNextSteps();
        clients.awaitCommit("audit", "events", 0, 60);
        clients.member("typo", "evnets", Map.of(), (_, _) -> {});
        clients.awaitState("typo", GroupState.STABLE, 1);
        checker.check(
                "A consumer subscribes to a misspelt topic",
                ExpectedDiagnosis.problem("nothing-assigned", "does not exist", "--list"),
                "--group",
                "typo");
        checker.check(
                "A group that does not exist",
                ExpectedDiagnosis.problem("unknown-group", "adit", "--list"),
                "--group",
                "adit");
        checker.runNextStepsAndExpect("audit");
    }

    /** Needs a cluster that has never had a group. */
    void tooFewBrokers() throws Exception {
        fixture.topic("events", 1, 1, 1, 3);
        fixture.cluster().node(3).stop(ExplainFixture.TIMEOUT);
        fixture.awaitIsr("events", 1);
        fixture.admin().unregisterBroker(3).all().get();
        checker.check(
                "A broker with replicas was unregistered",
                ExpectedDiagnosis.problem("broker-unlisted", "Broker 3", "move its replicas"),
                "--topic",
                "events");
        clients.member("first", "events", Map.of(), (_, _) -> {});
        checker.check(
                "Too few brokers to create the offsets topic",
                ExpectedDiagnosis.problem("no-offsets-topic", "is 3, with 2 brokers", "Start more brokers"),
                "--group",
                "first");
    }
}
