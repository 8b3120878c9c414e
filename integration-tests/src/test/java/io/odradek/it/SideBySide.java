package io.odradek.it;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a cluster test that may run beside others, each in its own JVM: it asserts no latency or rate and uses no fixed
 * port. Classes without this annotation share the machine only with work of the lowest priority.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("side-by-side")
public @interface SideBySide {}
