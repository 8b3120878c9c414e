package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.FreePort;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FollowerBeansTest {
    private static final String JMX_PORT = "com.sun.management.jmxremote.port";
    private static final String MAX_LAG = "kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica";
    private static final String RATE = "follower.replication.throttled.rate";

    @Test
    void aThrottledFollowerShowsItsLagUntilItHasCaughtUp(@TempDir Path directory) throws Exception {
        int controller = FreePort.next();
        TestNode.format(directory.resolve("1"), TestNode.CLUSTER_ID, 1);
        try (Node leader = TestNode.start(TestNode.properties(directory.resolve("1"), controller));
                Node _ = follower(directory.resolve("2"), controller)) {
            Map<String, Object> settings = Map.of("bootstrap.servers", "127.0.0.1:" + leader.kafkaPort("PLAINTEXT"));
            try (Admin admin = Admin.create(settings);
                    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                admin.createTopics(List.of(new NewTopic("wool", Map.of(0, List.of(1)))
                                .configs(Map.of("follower.replication.throttled.replicas", "*"))))
                        .all()
                        .get();
                for (int i = 0; i < 50; i++) {
                    producer.send(new ProducerRecord<>("wool", "x".repeat(100_000)))
                            .get();
                }
                throttle(admin, 50_000);
                admin.alterPartitionReassignments(Map.of(
                                new TopicPartition("wool", 0),
                                Optional.of(new NewPartitionReassignment(List.of(1, 2)))))
                        .all()
                        .get();
                await(MAX_LAG, lag -> lag > 0 && lag <= 50);
                await(
                        "kafka.server:type=FetcherLagMetrics,name=ConsumerLag,clientId=ReplicaFetcherThread-0-1,topic=wool,partition=0",
                        lag -> lag > 0);
                throttle(admin, 1_000_000_000);
                await("kafka.log:type=Log,name=LogEndOffset,topic=wool,partition=0", end -> end == 50);
                await(MAX_LAG, lag -> lag == 0);
                await("kafka.cluster:type=Partition,name=UnderMinIsr,topic=wool,partition=0", under -> under == 0);
            }
        }
    }

    /** Only this node has MBeans. No port opens: the JVM reads the property at its own start. */
    private static Node follower(Path directory, int controller) throws Exception {
        TestNode.format(directory, TestNode.CLUSTER_ID, 2);
        Map<String, String> properties = TestNode.properties(directory, controller);
        properties.putAll(Map.of("node.id", "2", "process.roles", "broker", "listeners", "PLAINTEXT://127.0.0.1:0"));
        System.setProperty(JMX_PORT, "0");
        try {
            return TestNode.start(properties);
        } finally {
            System.clearProperty(JMX_PORT);
        }
    }

    private static void throttle(Admin admin, long rate) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(RATE, String.valueOf(rate)), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "2"), List.of(change)))
                .all()
                .get();
    }

    private static void await(String bean, LongPredicate expected) throws Exception {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        var name = new ObjectName(bean);
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!server.isRegistered(name)
                || !expected.test(((Number) server.getAttribute(name, "Value")).longValue())) {
            assertTrue(System.nanoTime() - deadline < 0, bean);
            Thread.sleep(50);
        }
    }
}
