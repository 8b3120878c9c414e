package io.odradek.broker.jmx;

import java.lang.management.ManagementFactory;
import java.util.stream.Stream;

/** Decides whether a node registers MBeans. They cost memory and CPU, so they exist only if something can read them. */
public final class JmxActivation {
    private JmxActivation() {}

    /** Whether the JVM was started with its JMX agent, local or remote, or with a Java agent such as an exporter. */
    public static boolean isEnabled() {
        return Stream.of("jmxremote", "jmxremote.port", "config.file")
                        .anyMatch(name -> System.getProperty("com.sun.management." + name) != null)
                || ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                        .anyMatch(option -> option.startsWith("-javaagent:"));
    }
}
