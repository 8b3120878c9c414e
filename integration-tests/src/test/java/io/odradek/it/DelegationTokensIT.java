package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.ExpireDelegationTokenOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.DelegationTokenNotFoundException;
import org.apache.kafka.common.errors.DelegationTokenOwnerMismatchException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedByAuthenticationException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;

/** Apache Kafka's clients create delegation tokens and authenticate with them at any broker (KIP-48). */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class DelegationTokensIT {
    private static final String TOPIC = "wool";
    private static final KafkaPrincipal OTTO = new KafkaPrincipal("User", "otto");

    /** The listener's port without its last digit, which is the node id. */
    private final int portPrefix = Ports.freeTen();

    private final ProcessCluster cluster = ProcessCluster.start(ClusterSpec.combined("tokens", 3)
            .with(
                    "listeners",
                    "PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller},SHY://127.0.0.1:%d{node}"
                            .formatted(portPrefix))
            .with("advertised.listeners", "PLAINTEXT://127.0.0.1:{port},SHY://127.0.0.1:%d{node}".formatted(portPrefix))
            .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SHY:SASL_PLAINTEXT")
            .with("inter.broker.listener.name", "PLAINTEXT")
            .with("listener.name.shy.sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512")
            .with(
                    "listener.name.shy.plain.sasl.jaas.config",
                    "org.apache.kafka.common.security.plain.PlainLoginModule required user_anna=\"a\" user_otto=\"o\";")
            .with("delegation.token.secret.key", "the same on every node")
            .with("delegation.token.expiry.check.interval.ms", "500"));

    @BeforeAll
    void createTopic() throws Exception {
        cluster.createTopic(TOPIC, 3, 3, Map.of());
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private Map<String, Object> client(String mechanism, String login) {
        Map<String, Object> client = new HashMap<>();
        client.put(
                "bootstrap.servers",
                "127.0.0.1:%d1,127.0.0.1:%d2,127.0.0.1:%d3".formatted(portPrefix, portPrefix, portPrefix));
        client.put("security.protocol", "SASL_PLAINTEXT");
        client.put("sasl.mechanism", mechanism);
        client.put("sasl.jaas.config", "org.apache.kafka.common.security.%s;".formatted(login));
        return client;
    }

    private Admin admin(String user) {
        return Admin.create(client(
                "PLAIN",
                "plain.PlainLoginModule required username=\"%s\" password=\"%s\""
                        .formatted(user, user.substring(0, 1))));
    }

    private Map<String, Object> tokenClient(String mechanism, DelegationToken token) {
        return client(
                mechanism,
                "scram.ScramLoginModule required username=\"%s\" password=\"%s\" tokenauth=\"true\""
                        .formatted(token.tokenInfo().tokenId(), token.hmacAsBase64String()));
    }

    private void write(Map<String, Object> settings) throws ExecutionException, InterruptedException {
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(settings, text, text)) {
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>(TOPIC, partition, null, "by token"))
                        .get();
            }
        }
    }

    private static DelegationToken create(Admin admin, long lifetimeMs) throws Exception {
        var options = new CreateDelegationTokenOptions().renewers(List.of(OTTO)).maxLifetimeMs(lifetimeMs);
        return admin.createDelegationToken(options).delegationToken().get();
    }

    private static <T extends Throwable> void assertRejected(Class<T> as, Executable attempt) {
        assertInstanceOf(as, assertThrows(ExecutionException.class, attempt).getCause());
    }

    @Test
    void tokenHolderCanProduceUntilTheOwnerExpiresTheToken() throws Exception {
        try (Admin anna = admin("anna");
                Admin otto = admin("otto")) {
            DelegationToken token = create(anna, 3_600_000);
            byte[] hmac = token.hmac();
            assertTrue(anna.describeDelegationToken().delegationTokens().get().contains(token));
            for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
                write(tokenClient(mechanism, token));
            }
            try (Admin holder = Admin.create(tokenClient("SCRAM-SHA-512", token))) {
                assertRejected(UnsupportedByAuthenticationException.class, () -> create(holder, -1));
            }

            assertEquals(
                    token.tokenInfo().maxTimestamp(),
                    otto.renewDelegationToken(hmac).expiryTimestamp().get());
            DelegationToken ottos = create(otto, -1);
            assertRejected(
                    DelegationTokenOwnerMismatchException.class,
                    () -> anna.renewDelegationToken(ottos.hmac())
                            .expiryTimestamp()
                            .get());

            var now = new ExpireDelegationTokenOptions().expiryTimePeriodMs(-1);
            anna.expireDelegationToken(hmac, now).expiryTimestamp().get();
            assertRejected(SaslAuthenticationException.class, () -> write(tokenClient("SCRAM-SHA-512", token)));
            assertRejected(
                    DelegationTokenNotFoundException.class,
                    () -> otto.renewDelegationToken(hmac).expiryTimestamp().get());
        }
    }

    @Test
    void expiredTokenIsRejectedAndThenRemoved() throws Exception {
        try (Admin anna = admin("anna")) {
            DelegationToken token = create(anna, 1);
            Thread.sleep(2);
            assertRejected(SaslAuthenticationException.class, () -> write(tokenClient("SCRAM-SHA-256", token)));
            Await.until(
                    "the token is removed",
                    Duration.ofSeconds(30),
                    () -> anna.describeDelegationToken().delegationTokens().get().stream()
                            .noneMatch(one -> one.tokenInfo()
                                    .tokenId()
                                    .equals(token.tokenInfo().tokenId())));
        }
    }
}
