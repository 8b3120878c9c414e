package io.odradek.tools.mirror;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.mirror.read.MirrorCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The preflight check of {@code connect-mirror-maker.sh}. Validates the configuration and the clusters, then prints one
 * line for the script (which MirrorMaker version to run, whether as a daemon, and for which targets), followed by the
 * effective configuration.
 */
@Command(name = "connect-mirror-maker.sh", description = "Runs Apache's MirrorMaker 2.")
public final class MirrorMakerStart extends Tool {
    private static final String TIMEOUT_MS = "30000";

    @Parameters(paramLabel = "mm2.properties", description = "The MirrorMaker configuration file.")
    private Path file = Path.of("");

    @Option(
            names = "--clusters",
            arity = "1..*",
            paramLabel = "<name>",
            description = "The target clusters that this process writes to.")
    private List<String> targets = new ArrayList<>();

    @Option(names = "-daemon", description = "Run in the background.")
    private boolean daemon;

    public static void main(String[] args) {
        Launcher.runAndExit(new MirrorMakerStart(), args);
    }

    @Override
    public Integer call() throws IOException {
        var settings = new MirrorSettings(PropertyArguments.load(file));
        settings.validationError().ifPresent(error -> {
            throw new CommandException(file + ": " + error);
        });
        require(settings.clusters().containsAll(targets), "--clusters must name clusters from " + settings.clusters());
        settings.warnings().forEach(warning -> err().println(file + ": " + warning));
        var flows = settings.flows().stream()
                .filter(flow -> targets.isEmpty() || targets.contains(flow.target()))
                .toList();
        var topics = new HashMap<String, Set<String>>();
        boolean old = false;
        for (String cluster : flows.stream()
                .flatMap(flow -> Stream.of(flow.source(), flow.target()))
                .distinct()
                .toList()) {
            Properties client = settings.client(cluster);
            client.put("request.timeout.ms", TIMEOUT_MS);
            client.put("default.api.timeout.ms", TIMEOUT_MS);
            try (var side = new MirrorCluster("cluster " + cluster, client)) {
                if (side.isOld()) {
                    err().printf("The brokers of %s are older than Kafka 2.4: MirrorMaker 3.9 is used.%n", side);
                    old = true;
                }
                topics.put(cluster, side.topics());
            } catch (CommandException e) {
                // A slow response must not let a flow skip the check of its direction.
                if (e.getCause() instanceof TimeoutException && flows.stream().anyMatch(settings::isResumable)) {
                    throw e;
                }
                // MirrorMaker may still connect, with settings or plug-ins that only it has.
                err().println(e.getMessage() + ". Starting MirrorMaker without checking that cluster.");
            }
        }
        flows.stream()
                .filter(flow -> settings.isResumable(flow) && !settings.flows().contains(flow.reverse()))
                .forEach(flow -> checkReversal(flow, topics));
        MirrorSettings usable = old ? settings.withoutZstd() : settings;
        if (!usable.equals(settings)) {
            err().println(
                            "Compressing with gzip instead of zstd, which such old brokers and consumers may not support.");
        }
        out().printf("mirror-maker %s %s %s%n", old ? "old" : "new", daemon ? "yes" : "no", String.join(" ", targets));
        out().println(usable.text());
        return 0;
    }

    /** A new flow that reverses an earlier one would append to each topic a copy of its own records. */
    private static void checkReversal(MirrorFlow flow, Map<String, Set<String>> topics) {
        Set<String> onTarget = topics.get(flow.target());
        boolean reverses = topics.getOrDefault(flow.source(), Set.of())
                .contains(flow.reverse().offsetsTopic());
        if (reverses && onTarget != null && !onTarget.contains(flow.offsetsTopic())) {
            throw new CommandException(
                    ("%s would copy back everything that %s has copied; first run kafka-switch-mirror.sh"
                                    + " --resume-mirror '%s' --execute")
                            .formatted(flow, flow.reverse(), flow));
        }
    }
}
