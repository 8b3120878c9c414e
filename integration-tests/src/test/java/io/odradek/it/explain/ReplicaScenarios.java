package io.odradek.it.explain;

import io.odradek.common.id.ReservedTopics;
import io.odradek.it.cluster.Await;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Scenarios for {@code kafka-explain.sh} with full, slow or failed disks, and throttled replication. */
record ReplicaScenarios(ExplainFixture fixture, ScenarioClients clients, DiagnosisChecker checker) {
    private static final String RATE = "follower.replication.throttled.rate";

    void full() throws Exception {
        fixture.topic("clicks", 1, 1, 2);
        clients.backlog("clicks", 0, 500);
        fixture.injectDiskFault(2, "clicks", ".room", 200L << 20);
        checker.check(
                "A disk is nearly full",
                ExpectedDiagnosis.passing("disk-nearly-full", "200.0 MiB left", "Enlarge the disk"),
                "--topic",
                "clicks");
        fixture.injectDiskFault(2, "clicks", ".room", 0);
        Set<String> outcomes = clients.keepProducing("clicks", 100, Map.of("retries", "0"));
        Await.until("a rejected write", ExplainFixture.TIMEOUT, () -> outcomes.contains("KafkaStorageException"));
        checker.check(
                "A disk is full of other files",
                ExpectedDiagnosis.problem("disk-full", "on broker 2 is full", "remove other files"));
    }

    void failed() throws Exception {
        fixture.topic("orders", 1, 2, 1, 2, 3);
        clients.keepProducing("orders", 100, Map.of());
        fixture.onScenarioEnd(fixture.cluster().node(2)::kill);
        fixture.injectDiskFault(2, "orders", ".failed", 0);
        fixture.awaitIsr("orders", 2);
        checker.check(
                "A log directory returns I/O errors",
                ExpectedDiagnosis.problem("directory-failed", "of broker 2 has failed", "--stop 2"));
        checker.runNextStepsAndExpect("safe-to-stop");
    }

    void slowWrites() throws Exception {
        fixture.topic("orders", 1, 2, 1, 2, 3);
        clients.keepProducing("orders", 100, Map.of());
        fixture.injectDiskFault(2, "orders", ".slow", 800);
        fixture.injectDiskFault(3, "orders", ".slow", 800);
        checker.check(
                "All followers take 0.8 s to flush, and stay in sync",
                ExpectedDiagnosis.passing("writes-slow", "Broker 1 took", "disk latency", "disk-slow"),
                "--topic",
                "orders");
    }

    void slowFollowers() throws Exception {
        fixture.topic("orders", 1, 1, 1, 2, 3);
        clients.keepProducing("orders", 1000, Map.of("acks", "1"));
        fixture.injectDiskFault(3, "orders", ".slow", 600_000);
        fixture.awaitIsr("orders", 2);
        checker.check(
                "One follower's disk stalls",
                ExpectedDiagnosis.passing("follower-slow", "Broker 3 runs", "disk", "broker-demoted", "disk-slow"),
                "--topic",
                "orders");
        fixture.injectDiskFault(2, "orders", ".slow", 600_000);
        fixture.awaitIsr("orders", 1);
        checker.check(
                "All followers' disks stall",
                ExpectedDiagnosis.passing(
                        "all-followers-slow",
                        "leader, broker 1",
                        "disks of brokers 2, 3",
                        "broker-demoted",
                        "disk-slow"),
                "--topic",
                "orders");
    }

    void unreplicatedOffsets() throws Exception {
        var _ = fixture.admin().listConsumerGroupOffsets("nobody").all().get();
        fixture.awaitIsr(ReservedTopics.GROUPS, 3);
        move(ReservedTopics.GROUPS, 2);
        checker.check(
                "A partition of the offsets topic has one replica",
                ExpectedDiagnosis.passing(
                        "internal-topic-unreplicated",
                        "__consumer_offsets-0",
                        "kafka-reassign-partitions.sh",
                        "leaders-unbalanced"));
        checker.runNextSteps();
        fixture.awaitIsr(ReservedTopics.GROUPS, 3);
    }

    void throttledMove() throws Exception {
        fixture.topic("archive", 1, 1, 1);
        clients.backlog("archive", 0, 5000);
        throttle("archive", "0:2");
        move("archive", 1, 2);
        checker.check(
                "A reassignment is throttled to 1 KiB/s",
                ExpectedDiagnosis.passing("reassignment-throttled", "1.0 KiB/s", "--broker 2 --add-config " + RATE));
        checker.runNextSteps();
        fixture.awaitIsr("archive", 2);
    }

    void forgottenThrottle() throws Exception {
        fixture.topic("archive", 1, 1, 1, 2);
        fixture.topic("moving", 1, 1, 1);
        throttle("archive", "*");
        fixture.cluster().node(2).stop(ExplainFixture.TIMEOUT);
        clients.backlog("archive", 0, 5000);
        move("moving", 2);
        checker.check(
                "A reassignment goes to a stopped broker",
                ExpectedDiagnosis.problem("reassignment-blocked", "to broker 2", "--cancel", "broker-down"),
                "--topic",
                "moving");
        checker.runNextStepsAndExpect("moving-0");
        fixture.cluster().node(2).start();
        fixture.cluster().awaitWhole();
        checker.check(
                "A forgotten throttle holds a restarted broker back",
                ExpectedDiagnosis.passing("replication-throttled", RATE + " of broker 2", "--add-config"),
                "--topic",
                "archive");
        checker.runNextSteps();
        fixture.awaitIsr("archive", 2);
    }

    private void throttle(String topic, String replicas) throws Exception {
        fixture.alter(ConfigResource.Type.TOPIC, topic, "follower.replication.throttled.replicas", replicas);
        fixture.alter(ConfigResource.Type.BROKER, "2", RATE, "1024");
        fixture.onScenarioEnd(() -> fixture.alter(ConfigResource.Type.BROKER, "2", RATE, null));
    }

    private void move(String topic, Integer... to) throws Exception {
        fixture.admin()
                .alterPartitionReassignments(
                        Map.of(new TopicPartition(topic, 0), Optional.of(new NewPartitionReassignment(List.of(to)))))
                .all()
                .get();
    }
}
