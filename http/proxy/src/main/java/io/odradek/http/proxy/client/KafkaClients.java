package io.odradek.http.proxy.client;

import io.odradek.client.BearerTokenLogin;
import io.odradek.client.ClientLibrary;
import io.odradek.common.http.Caller;
import io.odradek.common.http.ClientIdentities;
import io.odradek.common.http.ClientIdentity;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates Apache's clients under a caller's identity. They publish no metrics and send no telemetry. Thread-safe. */
public final class KafkaClients {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaClients.class);

    private final ClientIdentities identities;

    public KafkaClients(ClientIdentities identities) {
        this.identities = identities;
    }

    /** Call it for every request, because it passes on a refreshed bearer token. */
    public ClientIdentity identity(Caller caller) {
        return identities.of(caller);
    }

    /** A mutable map of the identity's settings and the overrides. It contains secrets. */
    public static Map<String, Object> settings(ClientIdentity identity, Map<String, ?> overrides) {
        Map<String, Object> settings = BearerTokenLogin.settings(identity);
        settings.put(CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, "");
        settings.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        settings.putAll(overrides);
        return settings;
    }

    public static Producer<byte[], byte[]> newProducer(ClientIdentity identity, Map<String, ?> overrides) {
        return withClassLoader(() -> ClientLibrary.producerWithoutTopicCreation(settings(identity, overrides)));
    }

    public static Consumer<byte[], byte[]> newConsumer(ClientIdentity identity, Map<String, ?> overrides) {
        return withClassLoader(() -> new KafkaConsumer<>(
                settings(identity, overrides), new ByteArrayDeserializer(), new ByteArrayDeserializer()));
    }

    public static Admin newAdmin(ClientIdentity identity, Map<String, ?> overrides) {
        return withClassLoader(() -> Admin.create(settings(identity, overrides)));
    }

    /** Kafka's clients load configured classes through the context class loader, which their threads inherit. */
    public static <T> T withClassLoader(Supplier<T> action) {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(KafkaClients.class.getClassLoader());
        try {
            return action.get();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    /** Closes a producer and fails the records that it still has. */
    public static void abort(Producer<?, ?> producer) {
        quietly(() -> producer.close(Duration.ZERO));
    }

    static void abort(Admin admin) {
        // With a timeout of 0, the admin client would wait for its thread without a limit.
        quietly(() -> admin.close(Duration.ofMillis(1)));
    }

    private static void quietly(Runnable close) {
        try {
            close.run();
        } catch (KafkaException e) {
            LOG.debug("Failed to close a Kafka client of the REST proxy", e);
        }
    }
}
