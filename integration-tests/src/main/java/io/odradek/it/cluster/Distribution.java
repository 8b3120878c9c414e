package io.odradek.it.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * An unpacked distribution: a directory with Kafka's scripts in {@code bin}. It alone determines which server a test
 * cluster runs.
 *
 * @param home the parent directory of {@code bin}
 */
public record Distribution(Path home) {
    public Distribution {
        home = home.toAbsolutePath().normalize();
    }

    /** The distribution named by {@code -Dit.dist}, or by default the one built in deploy. */
    public static Distribution underTest() {
        var dist = selected();
        if (!Files.isExecutable(dist.script("kafka-server-start.sh"))) {
            throw new IllegalStateException("No distribution in "
                    + dist.home
                    + ": build it with 'mvn -DskipTests package', or select another with -Dit.dist=FOLDER.");
        }
        return dist;
    }

    private static Distribution selected() {
        return new Distribution(Path.of(System.getProperty("it.dist", "../deploy/target/odradek")));
    }

    boolean isOdradekUnderTest() {
        return isOdradek() && equals(selected());
    }

    public Path script(String name) {
        return home.resolve("bin").resolve(name);
    }

    /** Whether this is Odradek; Apache Kafka is only run for comparison. */
    public boolean isOdradek() {
        return !home.endsWith(Path.of("benchmarks", "apache-kafka"));
    }

    /** Makes Apache Kafka's scripts use the tests' JVM. Odradek's scripts find a JVM themselves. */
    Map<String, String> environment() {
        return isOdradek() ? Map.of() : Map.of("APACHE_KAFKA_JAVA", Command.currentJava());
    }
}
