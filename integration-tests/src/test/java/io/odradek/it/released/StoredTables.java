package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.TableWorker;
import io.odradek.it.iceberg.TableReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** An Iceberg table of the embedded catalog in stored data. */
final class StoredTables {
    static final String TOPIC = "table";
    static final Map<String, String> CONFIGS = Map.of("iceberg.mode", "key_value", "iceberg.target.lag.ms", "100");

    /** A link in each node's directory to that of the cluster. */
    private static final String LINK = "cluster";

    private static final Duration SOON = Duration.ofMinutes(2);

    private StoredTables() {}

    /**
     * A table's metadata has absolute paths, so the bucket must have the same one wherever the data is unpacked. Nodes,
     * workers and readers therefore reach it through their working directory.
     */
    static ClusterSpec enable(ClusterSpec spec) {
        return spec.with("remote.log.storage.url", "/proc/self/cwd/" + LINK + "/" + RetainedData.BUCKET)
                .with("iceberg.catalog.listener", "127.0.0.1:{port+8}")
                .withoutJvmReuse();
    }

    /** Makes the bucket's path valid for the nodes of a cluster that is {@link #enable}d. */
    static void linkBucket(ProcessCluster cluster) {
        for (NodeProcess node : cluster.nodes()) {
            try {
                Files.createSymbolicLink(node.config().dir().resolve(LINK), Path.of(".."));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Runs a worker until the table has the topic's records. */
    static void catchUp(ProcessCluster cluster) {
        try (var _ = TableWorker.start(cluster, Map.of(), Map.of())) {
            Await.until(
                    "the table has all records", SOON, () -> TableWorker.isCaughtUp(cluster.admin(), Map.of(TOPIC, 1)));
        }
    }

    /** The table has the stored rows, and a worker adds only the one record that was written since. */
    static void assertContinued(ProcessCluster cluster) {
        assertRows(cluster, OneOfEverything.RECORDS);
        catchUp(cluster);
        assertRows(cluster, OneOfEverything.RECORDS + 1);
    }

    private static void assertRows(ProcessCluster cluster, int count) {
        TableReader.install("python");
        String auth = """
                {"type": "basic", "basic": {"username": "%s", "password": "%s"}}""".formatted(StoredSchemas.USER, StoredSchemas.PASSWORD);
        var reader = new TableReader(TableWorker.url(cluster, "iceberg.catalog"), Map.of("auth", auth));
        List<String> rows =
                reader.rows("kafka." + TOPIC, cluster.node(1).config().dir());
        assertEquals(IntStream.range(0, count).mapToObj(i -> "0:" + i).sorted().toList(), TableReader.origins(rows));
    }
}
