package io.odradek.it;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.names.FileDnsResolverProvider;
import java.io.File;
import java.io.IOException;
import java.net.spi.InetAddressResolverProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Controls how the nodes of a cluster resolve host names. The test's own process keeps its resolver. */
record FileDns(Path directory) {
    /** Makes the nodes use {@link FileDnsResolverProvider}. */
    ClusterSpec installIn(ClusterSpec spec) throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(
                services.resolve(InetAddressResolverProvider.class.getName()), FileDnsResolverProvider.class.getName());
        String classes = FileDnsResolverProvider.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        return spec.withEnvironment("KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Dit.names=" + directory.resolve("names"))
                .withEnvironment("CLASSPATH", classes + File.pathSeparator + directory);
    }

    /**
     * Replaces all entries. The delay also applies to lookups in progress.
     *
     * @param addresses by host name, separated by spaces; empty for a name that does not exist
     */
    void set(long delayMs, Map<String, String> addresses) throws IOException {
        var lines = new ArrayList<>(List.of("0 localhost 127.0.0.1"));
        addresses.forEach((name, list) -> lines.add(delayMs + " " + name + " " + list));
        Path next = Files.write(directory.resolve("names.new"), lines);
        Files.move(next, directory.resolve("names"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** How many lookups of {@code host} the node has started. */
    static long lookups(NodeProcess node, String host) throws IOException {
        return Files.readAllLines(node.logFile()).stream()
                .filter(line -> line.endsWith(FileDnsResolverProvider.LOOKUP_LINE + host))
                .count();
    }
}
