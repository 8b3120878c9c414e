package io.odradek.testkit.spring;

import io.odradek.testkit.OdradekCluster;
import java.util.HashMap;
import java.util.Map;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Starts the cluster of a Spring test context. Customizers are part of the key of Spring's context cache, so classes
 * with equal annotations and configuration share a cluster.
 */
record ClusterContextCustomizer(EmbeddedOdradek annotation) implements ContextCustomizer {
    private static final String CLUSTER_BEAN = "odradekCluster";

    /** The name of the bean that {@code @EmbeddedKafka} registers, which tests use in expressions and qualifiers. */
    private static final String BROKER_BEAN = "embeddedKafka";

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        var beans = (DefaultListableBeanFactory) context.getBeanFactory();
        ConfigurableEnvironment environment = context.getEnvironment();
        EmbeddedCluster embedded = EmbeddedCluster.start(annotation, environment::resolvePlaceholders, context);
        OdradekCluster cluster = embedded.cluster();
        beans.registerSingleton(CLUSTER_BEAN, cluster);
        // Beans are destroyed in reverse order, so the cluster outlives its clients. A failed refresh closes it too.
        beans.registerDisposableBean(CLUSTER_BEAN, cluster::close);
        if (embedded.broker() != null) {
            beans.registerSingleton(BROKER_BEAN, embedded.broker());
        }
        publish(cluster, environment.getPropertySources());
    }

    /** The properties rank like the system properties that {@code @EmbeddedKafka} sets: below a test's own. */
    private void publish(OdradekCluster cluster, MutablePropertySources sources) {
        String bootstrapServers = cluster.bootstrapServers();
        Map<String, Object> properties = new HashMap<>();
        properties.put("spring.embedded.kafka.brokers", bootstrapServers);
        String name = annotation.bootstrapServersProperty().strip();
        properties.put(name.isEmpty() ? "spring.kafka.bootstrap-servers" : name, bootstrapServers);
        if (annotation.schemaRegistry()) {
            properties.put("spring.kafka.properties.schema.registry.url", cluster.schemaRegistryUrl());
            properties.put("odradek.schema.registry.url", cluster.schemaRegistryUrl());
            properties.put("odradek.rest.proxy.url", cluster.restProxyUrl());
        }
        var source = new MapPropertySource(CLUSTER_BEAN, properties);
        if (sources.contains(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)) {
            sources.addBefore(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME, source);
        } else {
            sources.addFirst(source);
        }
    }
}
