package io.odradek.tools.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import javax.net.ssl.SSLHandshakeException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the real clients, so that a release that rewords its wrappers fails here. None gets as far as connecting. */
final class CauseChainTest {
    private static final List<Function<Map<String, Object>, AutoCloseable>> CLIENTS = List.of(
            Admin::create,
            settings -> new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer()),
            settings -> new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()),
            settings -> new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer()));

    @Test
    void aMissingTruststoreIsNamed(@TempDir Path directory) {
        String file = directory.resolve("absent.jks").toString();
        expect(Map.of("security.protocol", "SSL", "ssl.truststore.location", file), file + " does not exist");
    }

    @Test
    void aWrongStorePasswordIsNamedButNotShown(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("trust.p12");
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (var out = Files.newOutputStream(file)) {
            store.store(out, "right".toCharArray());
        }
        expect(
                Map.of(
                        "security.protocol", "SSL",
                        "ssl.truststore.location", file.toString(),
                        "ssl.truststore.password", "hunter2"),
                "check the password");
    }

    @Test
    void jaasMistakesAreNamed() {
        Map<String, Object> sasl =
                new HashMap<>(Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN"));
        expect(sasl, "Could not find a 'KafkaClient' entry");
        sasl.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required password=\"hunter2\"");
        expect(sasl, "not terminated by semi-colon");
        sasl.put("sasl.jaas.config", "com.example.Absent required password=\"hunter2\";");
        expect(sasl, "com.example.Absent");
    }

    @Test
    void aFailedHandshakeGivesItsReason() {
        var failure = new SslAuthenticationException(
                "SSL handshake failed", new SSLHandshakeException("No name matching kafka-1 found"));
        assertEquals(
                "SSL handshake failed: No name matching kafka-1 found",
                Launcher.errorMessage(new ExecutionException(failure)));
    }

    private static void expect(Map<String, Object> security, String cause) {
        Map<String, Object> settings = new HashMap<>(security);
        settings.put("bootstrap.servers", "127.0.0.1:9092");
        settings.put("group.id", "group");
        for (var client : CLIENTS) {
            String line = Launcher.errorMessage(assertThrows(
                    KafkaException.class, () -> client.apply(settings).close()));
            assertTrue(line.contains(cause), line);
            assertFalse(line.matches("(?s).*(Failed to (create new|construct)|hunter2|\n).*"), line);
        }
    }
}
