package io.odradek.testkit.spring;

import io.odradek.testkit.OdradekCluster;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.ClassUtils;

/**
 * The running cluster of an {@link EmbeddedOdradek} annotation.
 *
 * @param broker the cluster as an {@code EmbeddedKafkaBroker}; null without spring-kafka-test
 */
record EmbeddedCluster(OdradekCluster cluster, @Nullable Object broker) {
    static final String BROKER_TYPE = "org.springframework.kafka.test.EmbeddedKafkaBroker";

    static EmbeddedCluster start(
            EmbeddedOdradek annotation, UnaryOperator<String> placeholders, ResourceLoader resources) {
        BrokerSettings settings =
                BrokerSettings.of(annotation, BrokerPropertiesReader.read(annotation, placeholders, resources));
        List<String> topics = Arrays.stream(annotation.topics())
                .map(placeholders)
                .map(String::strip)
                .distinct()
                .toList();
        OdradekCluster.Builder builder = OdradekCluster.builder().brokers(annotation.count());
        if (!settings.ports().isEmpty()) {
            builder.ports(settings.ports().stream().mapToInt(Integer::intValue).toArray());
        }
        if (annotation.schemaRegistry()) {
            builder.schemaRegistry();
        }
        settings.config().forEach(builder::config);
        for (String topic : topics) {
            builder.topic(topic, annotation.partitions(), annotation.count());
        }
        OdradekCluster cluster = builder.start();
        return new EmbeddedCluster(
                cluster, hasBrokerInterface() ? new EmbeddedKafkaBrokerAdapter(cluster, annotation, topics) : null);
    }

    /** Before spring-kafka-test 3.1, the type is a class that contains Apache's broker. */
    private static boolean hasBrokerInterface() {
        ClassLoader loader = EmbeddedCluster.class.getClassLoader();
        return ClassUtils.isPresent(BROKER_TYPE, loader)
                && ClassUtils.resolveClassName(BROKER_TYPE, loader).isInterface();
    }
}
