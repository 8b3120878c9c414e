package io.odradek.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a cluster for JUnit 5.9 or newer, and passes it to every parameter of type {@link OdradekCluster}.
 *
 * <p>On a class, one cluster serves all its tests, including those of {@code @Nested} classes. On a test method or a
 * nested class, it starts a separate cluster for that method or class. {@link OdradekExtension} describes what happens
 * after each test, and accepts any {@link OdradekCluster.Builder}.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(OdradekTestExtension.class)
public @interface OdradekTest {
    int brokers() default 1;

    /** One port for each broker; by default free ones. */
    int[] ports() default {};

    /** Topics to create, with three replicas, or one on each broker if there are fewer. */
    String[] topics() default {};

    /** The partition count of each of the {@link #topics}. */
    int partitions() default 1;

    /** Broker configs, each as {@code key=value}. */
    String[] config() default {};

    /** A mechanism for {@link OdradekCluster.Builder#sasl}; by default clients do not authenticate. */
    String sasl() default "";

    boolean tls() default false;

    /** See {@link OdradekCluster.Builder#schemaRegistry}. */
    boolean schemaRegistry() default false;

    /** Whether each test of the class gets a new cluster. */
    boolean perTest() default false;
}
