package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs {@code kafka-dump-log.sh} on the files of a running node. */
@ExtendWith(LogTails.class)
@SideBySide
final class DumpLogIT {

    @Test
    void theLogOfARunningNodeIsShown() throws Exception {
        try (var cluster = ProcessCluster.shared(1)) {
            cluster.createTopic("wool", 1, 1, Map.of());
            Tools.of(cluster)
                    .consoleProducer("--topic", "wool")
                    .input("a thread\nand another\n")
                    .run()
                    .ok();
            Path data = cluster.node(1).config().dataDir();
            String output = dump(cluster, data.resolve("wool-0/00000000000000000000.log"))
                    .ok();
            assertTrue(output.contains("offset: 0 ") && output.contains(" payload: a thread"), output);
            assertTrue(output.contains(" payload: and another"), output);

            Command.Result metadata = dump(cluster, data.resolve("__cluster_metadata-0/00000000000000000001.raftlog"));
            assertEquals(1, metadata.status(), metadata::toString);
            assertTrue(metadata.err().contains("its own format"), metadata::toString);
        }
    }

    private static Command.Result dump(ProcessCluster cluster, Path file) {
        return Command.script(
                        cluster.distribution(), "kafka-dump-log.sh", "--print-data-log", "--files", file.toString())
                .run();
    }
}
