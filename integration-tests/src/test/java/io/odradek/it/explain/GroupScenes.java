package io.odradek.it.explain;

import io.odradek.it.cluster.Await;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/** Groups that do not move. */
record GroupScenes(Stage stage, Actors actors, Judge judge) {

    void poison() throws Exception {
        String group = "ann's billing";
        TopicPartition bad = new TopicPartition("invoices", 1);
        stage.topic("invoices", 2, 2, 1, 2, 3);
        actors.backlog("invoices", 1, 50);
        actors.keepWriting("invoices", 100, Map.of());
        AutoCloseable member = actors.member(group, "invoices", Map.of(), (consumer, records) -> {
            records.records(bad).stream()
                    .filter(one -> one.value().startsWith("record 17 "))
                    .forEach(one -> consumer.seek(bad, one.offset()));
            consumer.commitSync();
            Thread.sleep(100);
        });
        actors.awaitCommit(group, "invoices", 1, 17);
        judge.ask(
                "A consumer retries one record for ever",
                Expected.problem("poison-message", "offset 17 of invoices-1", "--to-offset 18"));
        member.close();
        actors.awaitState(group, GroupState.EMPTY, 0);
        judge.followAndSee("record 17 ");
        actors.awaitCommit(group, "invoices", 1, 18);
        judge.ask(
                "All consumers of a group have ended",
                Expected.problem("group-empty", "no members", "Start its consumers"),
                "--group",
                group);
    }

    void blocked(String protocol, GroupState rebalancing) throws Exception {
        String group = "mail-" + protocol;
        stage.topic("letters", 2, 2, 1, 2, 3);
        for (int partition = 0; partition < 2; partition++) {
            actors.backlog("letters", partition, 20);
            actors.commit(group, "letters", partition, 5);
        }
        AtomicBoolean blocked = new AtomicBoolean();
        actors.member(group, "letters", Map.of("group.protocol", protocol), (_, records) -> {
            if (!records.isEmpty()) {
                blocked.set(true);
                new CountDownLatch(1).await();
            }
        });
        Await.until("the consumer blocks", Stage.SOON, blocked::get);
        judge.ask(
                "A consumer blocks between polls (" + protocol + " protocol)",
                Expected.problem("consumer-stalled", "30 records", "thread dump"),
                "--group",
                group);
        judge.followAndSee("letters");
        actors.member(group, "letters", Map.of("group.protocol", protocol, "client.id", "newcomer"), (_, _) -> {});
        actors.awaitState(group, rebalancing, 2);
        judge.ask(
                "A rebalance waits for a blocked member (" + protocol + " protocol)",
                Expected.problem("rebalance-stuck", "worker at", "restart it"),
                "--group",
                group);
        judge.follow();
    }

    void slow() throws Exception {
        stage.topic("images", 1, 2, 1, 2, 3);
        actors.backlog("images", 0, 500);
        actors.keepWriting("images", 100, Map.of());
        actors.member("resize", "images", Map.of("max.poll.records", "1"), (consumer, _) -> {
            Thread.sleep(500);
            consumer.commitSync();
        });
        actors.member("index", "images", Map.of("enable.auto.commit", "true", "client.id", "indexer"), (_, _) -> {});
        actors.awaitCommit("resize", "images", 0, 1);
        judge.ask(
                "A consumer is slower than the producer",
                Expected.passing("group-slow", "images-0", "add partitions"),
                "--group",
                "resize");
        actors.awaitCommit("index", "images", 0, 500);
        judge.ask(
                "Control: a group that commits every 5 s",
                Expected.passing("group-state", "1 member", ""),
                "--group",
                "index");
    }

    void astray() throws Exception {
        stage.topic("events", 1, 2, 1, 2, 3);
        actors.backlog("events", 0, 100);
        actors.commit("audit", "events", 0, 10);
        stage.admin()
                .deleteRecords(Map.of(new TopicPartition("events", 0), RecordsToDelete.beforeOffset(60)))
                .all()
                .get();
        judge.ask(
                "Records were deleted before a group read them",
                Expected.problem("offset-out-of-range", "50 records went unread", "--to-earliest"),
                "--group",
                "audit");
        judge.follow();
        actors.awaitCommit("audit", "events", 0, 60);
        actors.member("typo", "evnets", Map.of(), (_, _) -> {});
        actors.awaitState("typo", GroupState.STABLE, 1);
        judge.ask(
                "A consumer subscribes to a misspelt topic",
                Expected.problem("nothing-assigned", "does not exist", "--list"),
                "--group",
                "typo");
        judge.ask(
                "A group that does not exist", Expected.problem("unknown-group", "adit", "--list"), "--group", "adit");
        judge.followAndSee("audit");
    }

    /** Needs a cluster that has had no group yet. */
    void tooFewBrokers() throws Exception {
        stage.topic("events", 1, 1, 1, 3);
        stage.cluster().node(3).stop(Stage.SOON);
        stage.awaitIsr("events", 1);
        stage.admin().unregisterBroker(3).all().get();
        judge.ask(
                "A broker with replicas was unregistered",
                Expected.problem("broker-unlisted", "broker 3", "move its replicas"),
                "--topic",
                "events");
        actors.member("first", "events", Map.of(), (_, _) -> {});
        judge.ask(
                "Too few brokers to create the offsets topic",
                Expected.problem("no-offsets-topic", "is 3, with 2 brokers", "Start more brokers"),
                "--group",
                "first");
    }
}
