package io.odradek.testkit.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.core.annotation.AliasFor;
import org.springframework.test.context.aot.DisabledInAotMode;

/**
 * Runs an Odradek cluster for a test class. It has the attributes and defaults of spring-kafka-test's {@code
 * EmbeddedKafka} annotation, which it replaces.
 *
 * <p><b>With a Spring test context</b>, the cluster starts before the context is refreshed and is closed with it, so it
 * is cached and dirtied like the context. The context gets an {@link io.odradek.testkit.OdradekCluster} bean, and an
 * {@code EmbeddedKafkaBroker} bean if spring-kafka-test is on the class path. The bootstrap servers are in its {@code
 * Environment} as {@code spring.embedded.kafka.brokers} and {@link #bootstrapServersProperty}. System properties are
 * not changed.
 *
 * <p><b>Without one</b>, the cluster runs for the duration of the class, both types are injected as parameters of
 * constructors and methods, and placeholders are not resolved.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@DisabledInAotMode
@ExtendWith(EmbeddedOdradekExtension.class)
public @interface EmbeddedOdradek {
    /** The same as {@link #count}. */
    @AliasFor("count")
    int value() default 1;

    /** The number of brokers, which is also the replication factor of {@link #topics}. */
    @AliasFor("value")
    int count() default 1;

    /** One port per broker. 0 selects a free port, and a single 0 does so for all brokers. */
    int[] ports() default {0};

    /** The number of partitions of {@link #topics}, and the default of {@code num.partitions}. */
    int partitions() default 2;

    /** The topics to create. Names may contain placeholders. */
    String[] topics() default {};

    /** Broker settings as {@code key=value}. They may contain placeholders. */
    String[] brokerProperties() default {};

    /**
     * A Spring resource, such as {@code classpath:broker.properties}, with broker settings. The location and the values
     * may contain placeholders. {@link #brokerProperties} override them.
     */
    String brokerPropertiesLocation() default "";

    /** The property that is set to the bootstrap servers, beside {@code spring.embedded.kafka.brokers}. */
    String bootstrapServersProperty() default "spring.kafka.bootstrap-servers";

    /**
     * Whether the brokers serve the schema registry and records over HTTP. The {@code Environment} then has {@code
     * spring.kafka.properties.schema.registry.url}, {@code odradek.schema.registry.url} and {@code odradek.rest.proxy.url}.
     */
    boolean schemaRegistry() default false;

    /** The timeout of {@code EmbeddedKafkaBroker.addTopics}, in seconds. */
    int adminTimeout() default 10;

    /** Has no effect, as with Apache Kafka in KRaft mode. */
    boolean controlledShutdown() default false;

    /** Has no effect: there is no ZooKeeper mode. */
    boolean kraft() default true;

    /** Has no effect. */
    int zookeeperPort() default 0;

    /** Has no effect. */
    int zkConnectionTimeout() default 18_000;

    /** Has no effect. */
    int zkSessionTimeout() default 18_000;
}
