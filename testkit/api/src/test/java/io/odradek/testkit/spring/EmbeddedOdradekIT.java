package io.odradek.testkit.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.testkit.OdradekCluster;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;
import org.springframework.aop.Advisor;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.SpringVersion;
import org.springframework.expression.Expression;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.support.AnnotationConfigContextLoader;

/** What the examples in {@code testkit/examples}, which test the annotation as users write it, cannot cover. */
final class EmbeddedOdradekIT {
    @Test
    void hasEveryAttributeOfEmbeddedKafkaWithItsDefault() throws NoSuchMethodException {
        for (Method original : EmbeddedKafka.class.getDeclaredMethods()) {
            Method ours = EmbeddedOdradek.class.getMethod(original.getName());
            assertEquals(describe(original), describe(ours), original.getName());
        }
    }

    private static String describe(Method attribute) {
        return attribute.getReturnType() + Arrays.deepToString(new Object[] {attribute.getDefaultValue()});
    }

    @Test
    void needsNoKafkaLibraryAndClosesTheClusterIfTheContextFails() throws Exception {
        URL[] classPath = Stream.of(
                        FailingContext.class,
                        OdradekCluster.class,
                        Test.class,
                        AssertionFailedError.class,
                        Log.class,
                        SpringVersion.class,
                        BeanFactory.class,
                        Advisor.class,
                        Expression.class,
                        GenericApplicationContext.class,
                        MergedContextConfiguration.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (var loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            var constructor = loader.loadClass(FailingContext.class.getName()).getDeclaredConstructor();
            constructor.setAccessible(true);
            ((Runnable) constructor.newInstance()).run();
        }
    }

    @Test
    void publishesTheUrlsOfTheSchemaRegistryAndTheProxy() {
        try (var context = new GenericApplicationContext()) {
            var configuration =
                    new MergedContextConfiguration(getClass(), null, null, null, new AnnotationConfigContextLoader());
            new ClusterContextCustomizer(WithSchemas.class.getAnnotation(EmbeddedOdradek.class))
                    .customizeContext(context, configuration);
            context.refresh();
            OdradekCluster cluster = context.getBean(OdradekCluster.class);
            Map.of(
                            "spring.kafka.properties.schema.registry.url", cluster.schemaRegistryUrl(),
                            "odradek.schema.registry.url", cluster.schemaRegistryUrl(),
                            "odradek.rest.proxy.url", cluster.restProxyUrl())
                    .forEach((name, url) ->
                            assertEquals(url, context.getEnvironment().getProperty(name)));
        }
    }

    @EmbeddedOdradek(schemaRegistry = true)
    private static final class WithSchemas {}

    @EmbeddedOdradek(topics = "orders")
    static final class FailingContext implements Runnable {
        @Override
        public void run() {
            try (var context = new GenericApplicationContext()) {
                context.registerBean(String.class, () -> {
                    throw new IllegalStateException("a bean of the application is broken");
                });
                var configuration = new MergedContextConfiguration(
                        getClass(), null, null, null, new AnnotationConfigContextLoader());
                new ClusterContextCustomizer(getClass().getAnnotation(EmbeddedOdradek.class))
                        .customizeContext(context, configuration);
                OdradekCluster cluster = context.getBeanFactory().getBean(OdradekCluster.class);
                assertEquals(Map.of("orders", 2), cluster.topics());
                assertFalse(context.containsBean("embeddedKafka"));
                assertThrows(BeanCreationException.class, context::refresh);
                assertThrows(IllegalStateException.class, cluster::topics);
            }
        }
    }
}
