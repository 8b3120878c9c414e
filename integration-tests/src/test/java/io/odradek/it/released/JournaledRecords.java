package io.odradek.it.released;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.MigrationDataSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Acknowledged records that a kill leaves only in the journals, because segment files are written a moment later. */
final class JournaledRecords {
    static final String TOPIC = "journaled";

    private static final int RECORDS = 10;

    private JournaledRecords() {}

    /** Writes records, and kills all nodes on the last acknowledgement. Returns the records' inventory lines. */
    static List<String> writeAndKill(ProcessCluster cluster) throws Exception {
        var lines = new ArrayList<String>();
        try (var producer = MigrationDataSet.producer(cluster.bootstrap(), Map.of("linger.ms", "0"))) {
            for (int i = 1; i <= RECORDS; i++) {
                var record = new ProducerRecord<>(TOPIC, 0, 0L, "key", "acknowledged-" + i);
                long offset = producer.send(record).get().offset();
                lines.add(TOPIC + "-0 @" + offset + " t=0 key=" + record.value());
            }
            cluster.killAll();
        }
        return lines;
    }

    static void assertLastIsInNoSegment(ProcessCluster cluster) throws IOException {
        for (NodeProcess node : cluster.nodes()) {
            try (var files = Files.walk(node.config().dir())) {
                for (Path file :
                        files.filter(it -> it.toString().endsWith(".log")).toList()) {
                    if (Files.readString(file, ISO_8859_1).contains("acknowledged-" + RECORDS)) {
                        throw new AssertionError("the kill came too late for " + file + "; record the release again");
                    }
                }
            }
        }
    }
}
