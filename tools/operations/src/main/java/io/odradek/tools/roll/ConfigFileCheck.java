package io.odradek.tools.roll;

import io.odradek.config.LogKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.node.ServerArguments;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the values with which a node of this version refuses to start. It must read the files, because a running node
 * describes neither a value that it has ignored nor one that was edited since its start.
 */
final class ConfigFileCheck {
    private static final String NODE_MAIN_CLASS = "io.odradek.broker.app.Main";

    private final Set<String> problems = new TreeSet<>();
    private final Set<String> checkedIds = new TreeSet<>();

    void checkFile(Path file) {
        ServerArguments arguments = ServerArguments.parse(file.toString());
        Map<String, String> settings = check(arguments);
        checkedIds.add(settings.getOrDefault("node.id", settings.getOrDefault("broker.id", "")));
    }

    /** Checks the cluster's nodes that run on this machine, as far as Linux shows them to this user. */
    void checkLocalNodes(String clusterId) {
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            Path proc = Path.of("/proc", Long.toString(process.pid()));
            try {
                // ProcessHandle.Info omits the arguments of a command line as long as a node's.
                List<String> line =
                        List.of(Files.readString(proc.resolve("cmdline")).split("\0"));
                int main = line.indexOf(NODE_MAIN_CLASS);
                if (main >= 0) {
                    checkNode(line.subList(main + 1, line.size()), proc.resolve("cwd"), clusterId);
                }
            } catch (IOException | ConfigException _) {
                // If it is one of the cluster's nodes, it is reported as unchecked.
            }
        }
    }

    private void checkNode(List<String> args, Path workingDirectory, String clusterId) throws IOException {
        ServerArguments arguments = ServerArguments.parse(args.toArray(String[]::new));
        Map<String, String> settings = arguments.unresolved();
        for (String logDir : LogKeys.logDirsIn(settings)) {
            Optional<MetaProperties> meta = MetaProperties.read(new NioDisk(), workingDirectory.resolve(logDir));
            if (meta.isPresent() && meta.get().clusterId().equals(clusterId)) {
                var _ = check(arguments);
                checkedIds.add(Integer.toString(meta.get().nodeId()));
                return;
            }
        }
    }

    /** Returns the settings that it has checked: only the node can resolve a config provider's reference. */
    private Map<String, String> check(ServerArguments arguments) {
        Map<String, String> settings = arguments.unresolved();
        if (settings.containsKey("config.providers")) {
            settings.values().removeIf(value -> value.contains("${"));
        }
        problems.addAll(arguments.problems(settings));
        return settings;
    }

    boolean hasProblems() {
        return !problems.isEmpty();
    }

    /** The report, which also names those of {@code nodes} whose files it has not seen. */
    List<String> lines(Collection<RollNode> nodes) {
        List<String> lines = new ArrayList<>();
        if (hasProblems()) {
            lines.add("A node of this version refuses to start with these values:");
            problems.forEach(problem -> lines.add("  " + problem));
        }
        List<String> unchecked = nodes.stream()
                .map(RollNode::id)
                .sorted()
                .map(String::valueOf)
                .filter(id -> !checkedIds.contains(id))
                .toList();
        if (!unchecked.isEmpty()) {
            lines.add(
                    "The configuration files of nodes %s were not checked for invalid values: pass a copy of each with --config."
                            .formatted(String.join(",", unchecked)));
        }
        return lines;
    }
}
