package io.odradek.it.explain;

import io.odradek.it.cluster.Await;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Disks that are full, slow or broken, and copies that are held back. */
record ReplicaScenes(Stage stage, Actors actors, Judge judge) {
    private static final String RATE = "follower.replication.throttled.rate";

    void full() throws Exception {
        stage.topic("clicks", 1, 1, 2);
        actors.backlog("clicks", 0, 500);
        stage.ail(2, "clicks", ".room", 200L << 20);
        judge.ask(
                "A disk is nearly full",
                Expected.passing("disk-nearly-full", "200.0 MiB left", "--topic clicks --set retention.bytes="),
                "--topic",
                "clicks");
        stage.ail(2, "clicks", ".room", 0);
        Set<String> outcomes = actors.keepWriting("clicks", 100, Map.of("retries", "0"));
        Await.until("a refused write", Stage.SOON, () -> outcomes.contains("KafkaStorageException"));
        judge.ask(
                "A disk is full",
                Expected.problem("disk-full", "on broker 2 is full", "--topic clicks --set retention.bytes="));
        judge.followAndSee("WARNING would-delete");
    }

    void failed() throws Exception {
        stage.topic("orders", 1, 2, 1, 2, 3);
        actors.keepWriting("orders", 100, Map.of());
        stage.later(stage.cluster().node(2)::kill);
        stage.ail(2, "orders", ".failed", 0);
        stage.awaitIsr("orders", 2);
        judge.ask(
                "A log directory returns I/O errors",
                Expected.problem("directory-failed", "of broker 2 has failed", "--stop 2"));
        judge.followAndSee("safe-to-stop");
    }

    void slowWrites() throws Exception {
        stage.topic("orders", 1, 2, 1, 2, 3);
        actors.keepWriting("orders", 100, Map.of());
        stage.ail(2, "orders", ".slow", 800);
        stage.ail(3, "orders", ".slow", 800);
        judge.ask(
                "All followers take 0.8 s to flush, and stay in sync",
                Expected.passing("writes-slow", "Broker 1 took", "disk latency"),
                "--topic",
                "orders");
    }

    void slowFollowers() throws Exception {
        stage.topic("orders", 1, 1, 1, 2, 3);
        actors.keepWriting("orders", 1000, Map.of("acks", "1"));
        stage.ail(3, "orders", ".slow", 600_000);
        stage.awaitIsr("orders", 2);
        judge.ask(
                "One follower's disk stalls",
                Expected.passing("follower-slow", "Broker 3 runs", "disk"),
                "--topic",
                "orders");
        stage.ail(2, "orders", ".slow", 600_000);
        stage.awaitIsr("orders", 1);
        judge.ask(
                "All followers' disks stall",
                Expected.passing("all-followers-slow", "leader, broker 1", "disks of brokers 2, 3"),
                "--topic",
                "orders");
    }

    void throttledMove() throws Exception {
        stage.topic("archive", 1, 1, 1);
        actors.backlog("archive", 0, 5000);
        throttle("archive", "0:2");
        move("archive", 1, 2);
        judge.ask(
                "A reassignment is throttled to 1 KiB/s",
                Expected.passing("reassignment-throttled", "1.0 KiB/s", "--broker 2 --add-config " + RATE));
        judge.follow();
        stage.awaitIsr("archive", 2);
    }

    void forgottenThrottle() throws Exception {
        stage.topic("archive", 1, 1, 1, 2);
        stage.topic("moving", 1, 1, 1);
        throttle("archive", "*");
        stage.cluster().node(2).stop(Stage.SOON);
        actors.backlog("archive", 0, 5000);
        move("moving", 2);
        judge.ask(
                "A reassignment goes to a stopped broker",
                Expected.problem("reassignment-blocked", "to broker 2", "--cancel", "broker-down"),
                "--topic",
                "moving");
        judge.followAndSee("moving-0");
        stage.cluster().node(2).start();
        stage.awaitServing();
        judge.ask(
                "A forgotten throttle holds a restarted broker back",
                Expected.passing("replication-throttled", RATE + " of broker 2", "--add-config"),
                "--topic",
                "archive");
        judge.follow();
        stage.awaitIsr("archive", 2);
    }

    private void throttle(String topic, String replicas) throws Exception {
        stage.alter(ConfigResource.Type.TOPIC, topic, "follower.replication.throttled.replicas", replicas);
        stage.alter(ConfigResource.Type.BROKER, "2", RATE, "1024");
        stage.later(() -> stage.alter(ConfigResource.Type.BROKER, "2", RATE, null));
    }

    private void move(String topic, Integer... to) throws Exception {
        stage.admin()
                .alterPartitionReassignments(
                        Map.of(new TopicPartition(topic, 0), Optional.of(new NewPartitionReassignment(List.of(to)))))
                .all()
                .get();
    }
}
