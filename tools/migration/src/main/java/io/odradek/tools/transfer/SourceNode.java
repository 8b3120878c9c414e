package io.odradek.tools.transfer;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.transfer.plan.RetentionDefaults;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.inventory.StoredReplica;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The directories and configuration of a node before an import or export.
 *
 * @param logDirs empty on a controller-only node
 */
record SourceNode(List<Path> logDirs, Path metadataDir, Properties settings) {

    static final String METADATA_LOG = "__cluster_metadata-0";

    private static final String AUTHORIZER = "authorizer.class.name";

    /** The keys of {@code server.properties} that control retention and authorization. */
    private static final Pattern CRITICAL_KEYS = Pattern.compile(
            "log\\.retention\\.(ms|minutes|hours|bytes)|log\\.cleanup\\.policy|offsets\\.retention\\.minutes|authorizer\\.class\\.name");

    /** Reads the {@code server.properties} of any release. */
    static SourceNode of(Path config) {
        Properties settings = PropertyArguments.load(config);
        List<Path> logDirs = Stream.of("log.dirs", "log.dir")
                .map(key -> paths(settings, key))
                .filter(paths -> !paths.isEmpty())
                .findFirst()
                .orElse(List.of());
        Path metadataDir = Stream.concat(paths(settings, "metadata.log.dir").stream(), logDirs.stream())
                .findFirst()
                .orElseThrow(() ->
                        new CommandException(config + " has no log.dirs: set it to the node's data directories."));
        boolean broker = !list(settings, "process.roles").equals(List.of("controller"));
        return new SourceNode(broker ? logDirs : List.of(), metadataDir, settings);
    }

    private static List<Path> paths(Properties settings, String key) {
        return list(settings, key).stream()
                .map(name -> Path.of(name).toAbsolutePath().normalize())
                .distinct()
                .toList();
    }

    private static List<String> list(Properties settings, String key) {
        return Arrays.stream(settings.getProperty(key, "").split(","))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    List<Path> directories() {
        return Stream.concat(logDirs.stream(), Stream.of(metadataDir))
                .distinct()
                .toList();
    }

    Path partitionDirectory(StoredReplica replica) {
        return logDirs.get(replica.getDirectory()).resolve(replica.getTopic() + "-" + replica.getPartition());
    }

    List<Integer> configuredVoters() {
        return list(settings, "controller.quorum.voters").stream()
                .filter(voter -> voter.matches("\\d{1,9}@.*"))
                .map(voter -> Integer.valueOf(voter.split("@")[0]))
                .toList();
    }

    /** Returns 0 if it is not set, or if the node hosts no partitions. */
    int minInsyncReplicas() {
        String value = settings.getProperty("min.insync.replicas", "").strip();
        return !logDirs.isEmpty() && value.matches("\\d{1,9}") ? Integer.parseInt(value) : 0;
    }

    /** Fails if the new configuration would delete more, or stop enforcing ACLs. Other differences are reported. */
    void compareSettings(Path newConfig, TransferFindings findings) {
        Properties newSettings = PropertyArguments.load(newConfig);
        if (!logDirs.isEmpty()) {
            retentionDefaults(settings).requireKeptBy(retentionDefaults(newSettings), newConfig);
        }
        if (!list(settings, AUTHORIZER).isEmpty()
                && list(newSettings, AUTHORIZER).isEmpty()) {
            throw new CommandException(
                    "%s has no %s, unlike the old node, so every client could do everything: set it and super.users."
                            .formatted(newConfig, AUTHORIZER));
        }
        Stream.of(settings, newSettings)
                .flatMap(each -> each.stringPropertyNames().stream())
                .filter(CRITICAL_KEYS.asMatchPredicate())
                .sorted()
                .filter(key -> !list(settings, key).equals(list(newSettings, key)))
                .forEach(key -> findings.notes()
                        .add("%s was %s, and is %s in %s"
                                .formatted(
                                        key,
                                        settings.getProperty(key, "not set"),
                                        newSettings.getProperty(key, "not set"),
                                        newConfig)));
    }

    private static RetentionDefaults retentionDefaults(Properties settings) {
        return new RetentionDefaults(List.of(
                settings.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, settings::getProperty))));
    }
}
