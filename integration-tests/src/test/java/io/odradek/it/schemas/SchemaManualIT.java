package io.odradek.it.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs every command in the {@code console} blocks of docs/use/schemas.md and docs/use/http.md, in that order and in one shell, against
 * a new node, and compares the output with the page's.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class SchemaManualIT {
    private static final String SEPARATOR = "--- end of example ---";

    @Test
    void everyExamplePrintsWhatTheManualShows() throws Exception {
        List<ManualExample> examples = new ArrayList<>();
        for (String page : List.of("schemas.md", "http.md")) {
            List<ManualExample> ofPage = ManualExample.of(page);
            assertFalse(ofPage.isEmpty(), page);
            examples.addAll(ofPage);
        }
        try (SchemaCluster cluster = SchemaCluster.start(
                ClusterSpec.combined("schema-manual", 1).with("offsets.topic.replication.factor", "1"))) {
            Map<String, String> addresses = Map.of(
                    "localhost:9092", cluster.cluster().bootstrap(),
                    "localhost:8081", URI.create(cluster.registry(1).url()).getAuthority(),
                    "localhost:8082", URI.create(cluster.proxy(1).url()).getAuthority());
            String[] outputs =
                    run(examples, addresses, cluster.cluster().distribution()).split(SEPARATOR, -1);
            List<String> differences = new ArrayList<>();
            for (int i = 0; i < examples.size(); i++) {
                ManualExample example = examples.get(i);
                String output = i < outputs.length ? outputs[i] : "(not run)";
                if (!example.accepts(output)) {
                    differences.add("%s: $ %s\nshown:\n%s\nprinted:\n%s\n"
                            .formatted(example.page(), example.command(), example.output(), output.strip()));
                }
            }
            assertEquals("", String.join("\n", differences));
        }
    }

    /** Returns the output, with the manual's addresses in place of the node's. */
    private static String run(List<ManualExample> examples, Map<String, String> addresses, Distribution distribution) {
        StringBuilder commands = new StringBuilder("exec 2>&1; cd \"$0/..\"\n");
        examples.forEach(example -> commands.append(example.command() + "\necho '" + SEPARATOR + "'\n"));
        String script = commands.toString();
        for (var address : addresses.entrySet()) {
            script = script.replace(address.getKey(), address.getValue());
        }
        String bin = String.valueOf(distribution.script("kafka-topics.sh").getParent());
        String output = Command.of("bash", "-c", script, bin)
                .environment(Map.of("no_proxy", "127.0.0.1"))
                .within(Duration.ofMinutes(3))
                .run()
                .ok();
        for (var address : addresses.entrySet()) {
            output = output.replace(address.getValue(), address.getKey());
        }
        return output;
    }
}
