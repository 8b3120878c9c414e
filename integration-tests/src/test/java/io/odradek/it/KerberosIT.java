package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.mirror.MirrorOfTopic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Two combined nodes with a JAAS file and Apache Kafka's default mechanism, GSSAPI, against a real KDC. */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class KerberosIT {
    private static final String TOPIC = "kerberized";
    private static final Duration BROKER_TICKET = Duration.ofSeconds(10);
    private static final Duration HOUR = Duration.ofHours(1);

    /** The listener's port without its last digit, which is the node id. */
    private final int portPrefix = Ports.freeTen();

    private Kdc kdc;
    private ProcessCluster cluster;
    private Path anna;
    private long startedNanos;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        kdc = new Kdc(directory);
        System.setProperty("java.security.krb5.conf", kdc.configuration().toString());
        anna = kdc.add("Anna/ops", HOUR);
        Path jaas = Files.writeString(directory.resolve("jaas.conf"), """
                // Used by brokers as servers and as clients.
                KafkaServer {
                  %s
                };
                controller.KafkaServer {
                  %s
                };
                """.formatted(
                        module("kafka/localhost", kdc.add("kafka/localhost", BROKER_TICKET)),
                        module("kafka/127.0.0.1", kdc.add("kafka/127.0.0.1", HOUR))));
        cluster = ProcessCluster.start(ClusterSpec.combined("kerberos", 2)
                .with(
                        "listeners",
                        "PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller},KRB://127.0.0.1:%d{node}"
                                .formatted(portPrefix))
                .with(
                        "advertised.listeners",
                        "PLAINTEXT://127.0.0.1:{port},KRB://localhost:%d{node}".formatted(portPrefix))
                .with(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT,KRB:SASL_PLAINTEXT")
                .with("inter.broker.listener.name", "KRB")
                .with("sasl.kerberos.service.name", "kafka")
                .with(
                        "sasl.kerberos.principal.to.local.rules",
                        "RULE:[2:$1-$2@$0](.*-ops@ODRADEK.TEST)s/@.*//L,RULE:[2:$1](kafka),RULE:[1:$1](otto)")
                .with("listener.name.krb.connections.max.reauth.ms", "6000")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS")
                .withEnvironment(
                        "KAFKA_OPTS",
                        "-XX:TieredStopAtLevel=1 -Djava.security.krb5.conf=%s -Djava.security.auth.login.config=%s"
                                .formatted(kdc.configuration(), jaas)));
        startedNanos = System.nanoTime();
        cluster.createTopic(TOPIC, 1, 2, Map.of("min.insync.replicas", "2"));
        cluster.admin()
                .createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
                        new AccessControlEntry("User:anna-ops", "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                .all()
                .get();
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
        if (kdc != null) {
            kdc.close();
        }
    }

    private static String module(String principal, Path keytab) {
        return "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true refreshKrb5Config=true keyTab=\"%s\" principal=\"%s@%s\";"
                .formatted(keytab, principal, Kdc.REALM);
    }

    private String bootstrap() {
        return "localhost:%d1".formatted(portPrefix);
    }

    private Map<String, Object> client(String principal, Path keytab) {
        return Map.of(
                "bootstrap.servers",
                bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.kerberos.service.name",
                "kafka",
                "sasl.jaas.config",
                module(principal, keytab));
    }

    /**
     * Each write needs the follower, whose SASL sessions expire every 6 s and whose first ticket has expired by the
     * last write.
     */
    @Test
    void aJavaClientWritesWhileBrokersRenewTheirTickets() throws Exception {
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(client("Anna/ops", anna), text, text)) {
            long end = startedNanos + BROKER_TICKET.plusSeconds(7).toNanos();
            boolean last;
            do {
                last = System.nanoTime() > end;
                producer.send(new ProducerRecord<>(TOPIC, "from Java")).get();
                Thread.sleep(200);
            } while (!last);
        }
        assertEquals(2, cluster.partitions(TOPIC).getFirst().isr().size());
    }

    /** The source ends every SASL session after 6 s, by when the mirror's first ticket has expired. */
    @Test
    void aMirrorLogsInAndRenewsItsTicket(@TempDir Path directory) throws Exception {
        Duration ticket = Duration.ofSeconds(4);
        Path keytab = kdc.add("Mirror/ops", ticket);
        String cache = kdc.environment().getOrDefault("KRB5CCNAME", "");
        cluster.createTopic("mirrored", 1, 2, Map.of());
        var all = new AccessControlEntry("User:mirror-ops", "*", AclOperation.ALL, AclPermissionType.ALLOW);
        cluster.admin()
                .createAcls(List.of(
                        new AclBinding(new ResourcePattern(ResourceType.TOPIC, "mirrored", PatternType.LITERAL), all),
                        new AclBinding(
                                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL), all)))
                .all()
                .get();
        try (var copy = ProcessCluster.start(ClusterSpec.combined("kerberos-mirror", 1)
                .with("mirror.login.allowed.files", keytab + "," + cache)
                .withEnvironment(
                        "KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Djava.security.krb5.conf=" + kdc.configuration()))) {
            var mirror = new MirrorOfTopic(cluster, copy, "mirrored");
            mirror.start(directory, """
                    bootstrap.servers=SASL_PLAINTEXT://%s
                    security.protocol=SASL_PLAINTEXT
                    sasl.kerberos.service.name=kafka
                    sasl.jaas.config=%s
                    """.formatted(bootstrap(), module("Mirror/ops", keytab)));
            long end = System.nanoTime() + Duration.ofSeconds(6).toNanos();
            do {
                mirror.writeAndAwaitCopy();
                Thread.sleep(500);
            } while (System.nanoTime() < end);
            mirror.writeAndAwaitCopy();

            kdc.kinit("Anna/ops", anna);
            mirror.alter(
                    directory,
                    "sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true ticketCache=\"%s\";"
                            .formatted(cache));
        }
    }

    @Test
    void librdkafkaWritesAndReads() {
        DebianClients.requireKcat();
        kdc.kinit("Anna/ops", anna);
        var _ = kcat("-P").input("from kcat\n").run().ok();
        String read = kcat("-Ce").run().ok();
        assertTrue(read.contains("from kcat"), read);
    }

    private Command kcat(String mode) {
        return Command.of(
                        DebianClients.KCAT,
                        mode,
                        "-b" + bootstrap(),
                        "-t" + TOPIC,
                        "-Xsecurity.protocol=SASL_PLAINTEXT",
                        "-Xsasl.mechanism=GSSAPI",
                        "-Xsasl.kerberos.min.time.before.relogin=0")
                .environment(kdc.environment());
    }

    @Test
    void aclsApplyToTheMappedUser() {
        assertInstanceOf(TopicAuthorizationException.class, failureOf("otto"));
    }

    @Test
    void principalWithoutARuleIsRejectedAndAudited() {
        assertInstanceOf(SaslAuthenticationException.class, failureOf("mallory"));
        var _ = cluster.node(1).awaitLog("Failed login: principal=\"User:mallory@ODRADEK.TEST\" address=127.0.0.1");
    }

    private Throwable failureOf(String principal) {
        try (Admin admin = Admin.create(client(principal, kdc.add(principal, HOUR)))) {
            var failure = assertThrows(
                    ExecutionException.class,
                    admin.describeTopics(List.of(TOPIC)).allTopicNames()::get);
            return failure.getCause() == null ? failure : failure.getCause();
        }
    }
}
