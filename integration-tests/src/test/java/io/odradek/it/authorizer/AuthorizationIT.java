package io.odradek.it.authorizer;

import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import io.odradek.it.queue.ShareAdmin;
import io.odradek.it.queue.Workers;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests ACLs on plaintext listeners and without super users, where clients and brokers are all {@code User:ANONYMOUS}.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class AuthorizationIT {
    private static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final String CLIENT = "User:ANONYMOUS at 127.0.0.1";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void aclsAreIntroducedInAuditOnlyModeAndThenEnforcedWithoutSuperUsers() throws Exception {
        var spec = ClusterSpec.combined("audit-only", 1)
                .with("authorizer.class.name", AUTHORIZER)
                .with("authorizer.audit.only", "true")
                .with("offsets.topic.num.partitions", "1")
                .with("group.consumer.min.heartbeat.interval.ms", "200")
                .with("group.consumer.heartbeat.interval.ms", "200");
        try (var cluster = ProcessCluster.start(spec)) {
            NodeProcess node = cluster.node(1);
            cluster.createTopic("log-open", 1, 1, Map.of());
            cluster.createTopic("log-secret", 1, 1, Map.of());
            write(cluster, "log-secret");
            node.awaitLog("Would have refused Produce to " + CLIENT + ": no ACL allows Write on topic 'log-secret'.");
            create(
                    cluster,
                    acl(ALLOW, ALTER, CLUSTER, "kafka-cluster", "*"),
                    acl(ALLOW, READ, GROUP, "g", "*"),
                    acl(ALLOW, ALL, TOPIC, "log-open", "127.0.0.0/8"));

            node.stop(TIMEOUT);
            set(node, "authorizer.audit.only=false");
            node.start();
            cluster.awaitWhole();
            write(cluster, "log-open");
            assertDenied(cluster, "log-secret");
            node.awaitLog("Refused Metadata to " + CLIENT + ": no ACL allows Describe on topic 'log-secret'.");
            aRegexFollowsTheAcls(cluster);
            node.awaitLog("CreateAcls by " + CLIENT
                    + ": allowed Alter on the cluster; Allow Read for User:ANONYMOUS from * on topic 'log-secret'.");

            var malformed = assertThrows(
                    ExecutionException.class,
                    () -> create(cluster, acl(DENY, WRITE, TOPIC, "log-open", "127.0.0.0/33")));
            assertInstanceOf(InvalidRequestException.class, malformed.getCause());
            create(cluster, acl(DENY, WRITE, TOPIC, "log-open", "127.0.0.0/8"));
            assertDenied(cluster, "log-open");
            assertEquals(Map.of("log-open", Errors.NONE), delete(node, "log-open"));
            node.awaitLog("DeleteTopics by " + CLIENT + ": allowed Delete on topic 'log-open'.");
        }
    }

    private static void aRegexFollowsTheAcls(ProcessCluster cluster) throws Exception {
        var settings =
                cluster.client(Map.of("group.id", "g", "group.protocol", "consumer", "auto.offset.reset", "earliest"));
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(new SubscriptionPattern("log-.*"));
            Await.until(
                    "a record is read",
                    TIMEOUT,
                    () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            assertEquals(Set.of(new TopicPartition("log-open", 0)), consumer.assignment());
            create(cluster, acl(ALLOW, READ, TOPIC, "log-secret", "*"));
            Await.until(
                    "the other topic is read",
                    TIMEOUT,
                    () -> consumer.poll(Duration.ofMillis(100))
                            .partitions()
                            .contains(new TopicPartition("log-secret", 0)));
        }
    }

    @Test
    void neitherABrokerWithoutAnAuthorizerNorTheInterBrokerListenerGetsAroundADeny() throws Exception {
        var spec = ClusterSpec.separate("forwarded", 2, 1)
                .with("authorizer.class.name", AUTHORIZER)
                .with("allow.everyone.if.no.acl.found", "true")
                .with("offsets.topic.num.partitions", "1")
                .with("offsets.topic.replication.factor", "2")
                .with("leader.imbalance.check.interval.seconds", "1")
                .with("share.coordinator.state.topic.num.partitions", "1")
                .with("share.coordinator.state.topic.replication.factor", "2");
        try (var cluster = ProcessCluster.start(spec)) {
            cluster.admin()
                    .createTopics(List.of(
                            new NewTopic("orders", Map.of(0, List.of(2, 1))),
                            new NewTopic("spare", 1, (short) 1),
                            new NewTopic("dlq.orders", Map.of(0, List.of(1, 2)))
                                    .configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
                    .all()
                    .get();
            ShareAdmin group = ShareAdmin.fromEarliest(
                    cluster.admin(), "billing", Map.of("errors.deadletterqueue.topic.name", "dlq.orders"));
            // Once the cluster resource has an ACL, no principal has ClusterAction any more.
            create(
                    cluster,
                    acl(ALLOW, ALTER, CLUSTER, "kafka-cluster", "*"),
                    acl(ALLOW, ALL, TOPIC, "orders", "*"),
                    acl(DENY, DELETE, TOPIC, "orders", "127.0.0.0/8"),
                    acl(ALLOW, ALL, TOPIC, "dlq.orders", "*"),
                    acl(DENY, WRITE, TOPIC, "dlq.orders", "*"));
            cluster.node(2).stop(TIMEOUT);
            set(cluster.node(2), "authorizer.class.name=");
            cluster.node(2).start();
            cluster.awaitWhole();
            cluster.awaitInSync("dlq.orders", 2, TIMEOUT);
            Await.until(
                    "broker 2 leads orders again",
                    TIMEOUT,
                    () -> cluster.leaders("orders").equals(Map.of(0, 2)));

            assertEquals(
                    Map.of("orders", Errors.TOPIC_AUTHORIZATION_FAILED, "spare", Errors.NONE),
                    delete(cluster.node(2), "orders", "spare"));
            cluster.node(101)
                    .awaitLog("Refused DeleteTopics to " + CLIENT + ": no ACL allows Delete on topic 'orders'.");

            assertDenied(cluster, "dlq.orders");
            write(cluster, "orders");
            try (var _ = new Workers(
                    1, cluster.client(Map.of("group.id", "billing")), "orders", _ -> AcknowledgeType.REJECT)) {
                // The record is finished only once a broker has written it to the dead-letter topic.
                group.awaitStart(new TopicPartition("orders", 0), 1, TIMEOUT);
            }
        }
    }

    private static void set(NodeProcess node, String line) throws Exception {
        Files.writeString(node.config().file(), "\n" + line + "\n", StandardOpenOption.APPEND);
    }

    private static AclBinding acl(
            AclPermissionType permission, AclOperation operation, ResourceType type, String name, String host) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", host, operation, permission));
    }

    private static void create(ProcessCluster cluster, AclBinding... acls) throws Exception {
        cluster.admin().createAcls(List.of(acls)).all().get();
    }

    private static void write(ProcessCluster cluster, String topic) throws Exception {
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("enable.idempotence", "false")),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "value")).get();
        }
    }

    private static void assertDenied(ProcessCluster cluster, String topic) {
        assertInstanceOf(
                TopicAuthorizationException.class,
                assertThrows(ExecutionException.class, () -> write(cluster, topic))
                        .getCause());
    }

    private static Map<String, Errors> delete(NodeProcess through, String... topics) throws Exception {
        try (var connection = new RawConnection(through.config().kafkaPort())) {
            var request =
                    new DeleteTopicsRequestData().setTopicNames(List.of(topics)).setTimeoutMs(30_000);
            return connection.call((short) 5, request, new DeleteTopicsResponseData()).responses().stream()
                    .collect(Collectors.toMap(result -> result.name(), result -> Errors.forCode(result.errorCode())));
        }
    }
}
