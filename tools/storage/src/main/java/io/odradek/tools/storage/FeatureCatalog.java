package io.odradek.tools.storage;

import io.odradek.tools.cli.CommandException;
import io.odradek.wire.api.ClusterLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of Kafka's feature levels: the metadata versions with their names, and the metadata version at which each
 * other feature is enabled by default.
 */
final class FeatureCatalog {

    static final String METADATA_VERSION = "metadata.version";
    static final String KRAFT_VERSION = "kraft.version";

    /** Specific to Odradek. The controller raises it when the first topic is tiered. */
    private static final String TIERED_STORAGE_VERSION = "tiered.storage.version";

    /** Specific to Odradek, so its default is the same at every metadata version. */
    private static final Feature OWN = new Feature(ClusterLevel.FEATURE, List.of(0));

    /** The features that a new cluster can start with at any level. */
    static final List<String> SELECTABLE =
            List.of("group.version", OWN.name(), "share.version", "streams.version", "transaction.version");

    /** A metadata version: its level and name. */
    record MetadataVersion(int level, String name) {
        /** The release part of the name: {@code 4.4} for {@code 4.4-IV2}. */
        String release() {
            return name.substring(0, name.indexOf('-'));
        }
    }

    private record Feature(String name, List<Integer> defaultSince) {
        int maxLevel() {
            return defaultSince.size();
        }

        int levelAt(MetadataVersion version) {
            return (int) defaultSince.stream()
                    .filter(since -> since <= version.level())
                    .count();
        }
    }

    private static final int FIRST_LEVEL = 7;
    private static final List<MetadataVersion> VERSIONS = versions(
            "3.3-IV3", "3.4-IV0", "3.5-IV0", "3.5-IV1", "3.5-IV2", "3.6-IV0", "3.6-IV1", "3.6-IV2", "3.7-IV0",
            "3.7-IV1", "3.7-IV2", "3.7-IV3", "3.7-IV4", "3.8-IV0", "3.9-IV0", "4.0-IV0", "4.0-IV1", "4.0-IV2",
            "4.0-IV3", "4.1-IV0", "4.1-IV1", "4.2-IV0", "4.2-IV1", "4.3-IV0", "4.4-IV0", "4.4-IV1", "4.4-IV2");

    /** For each level of a feature, the first metadata version in which it is the default. */
    private static final List<Feature> FEATURES = List.of(
            new Feature(KRAFT_VERSION, List.of(21)),
            new Feature("transaction.version", List.of(24, 24)),
            new Feature("group.version", List.of(22)),
            new Feature("eligible.leader.replicas.version", List.of(26)),
            new Feature("share.version", List.of(28, 31)),
            new Feature("streams.version", List.of(29)));

    /** {@code eligible.leader.replicas.version=1} requires at least this metadata version. */
    private static final int ELR_MIN_METADATA_LEVEL = 23;

    private FeatureCatalog() {}

    private static List<MetadataVersion> versions(String... names) {
        List<MetadataVersion> versions = new ArrayList<>();
        for (String name : names) {
            versions.add(new MetadataVersion(FIRST_LEVEL + versions.size(), name));
        }
        return List.copyOf(versions);
    }

    static MetadataVersion latest() {
        return VERSIONS.getLast();
    }

    /** Finds {@code 4.4-IV2}, or for {@code 4.4} the last version of that release. */
    static MetadataVersion version(String name) {
        String release = name.matches("\\d+\\.\\d+\\.\\d+") ? name.replaceFirst("\\.\\d+$", "") : name;
        return VERSIONS.reversed().stream()
                .filter(v -> v.name().equals(name) || v.release().equals(release))
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "Unknown metadata.version '%s'. Supported metadata.version are: %s".formatted(name, names())));
    }

    private static String names() {
        return VERSIONS.stream().map(MetadataVersion::name).collect(Collectors.joining(", "));
    }

    private static Optional<MetadataVersion> level(int level) {
        return VERSIONS.stream().filter(v -> v.level() == level).findFirst();
    }

    /** The levels a new cluster at {@code version} gets, in the order Kafka lists them. */
    static List<String> defaults(MetadataVersion version) {
        return FEATURES.stream().map(f -> f.name() + "=" + f.levelAt(version)).toList();
    }

    /** The selectable levels that are below the newest, by the user's choice or as defaults of {@code version}. */
    static Map<String, Integer> initialLevels(MetadataVersion version, Map<String, Integer> chosen) {
        Map<String, Integer> levels = new TreeMap<>();
        for (String name : SELECTABLE) {
            Feature feature = feature(name).orElseThrow();
            int level = chosen.getOrDefault(feature.name(), feature.levelAt(version));
            if (level < feature.maxLevel()) {
                levels.put(feature.name(), level);
            }
        }
        return levels;
    }

    /** Parses {@code name=level} arguments, and rejects malformed ones. */
    static Map<String, Integer> parse(List<String> arguments) {
        Map<String, Integer> levels = new TreeMap<>();
        for (String argument : arguments) {
            String[] parts = argument.split("=", -1);
            if (parts.length != 2 || !parts[1].strip().matches("\\d{1,5}")) {
                throw new CommandException(
                        "Invalid feature format: %s. Expected format: 'feature=version' (e.g. 'group.version=1')"
                                .formatted(argument));
            }
            levels.put(parts[0].strip(), Integer.parseInt(parts[1].strip()));
        }
        return levels;
    }

    /** Rejects feature levels that a cluster cannot be formatted with. */
    static void requireSupported(Map<String, Integer> levels) {
        levels.forEach((name, level) -> {
            if (name.equals(METADATA_VERSION)) {
                metadataLevel(level);
                return;
            }
            if (name.equals(TIERED_STORAGE_VERSION)) {
                if (level != 0) {
                    throw new CommandException(
                            "A new cluster has tiered.storage.version=0. The controller raises it when the first topic gets remote.storage.enable=true.");
                }
                return;
            }
            Feature feature = feature(name)
                    .orElseThrow(() -> new CommandException(
                            "Unsupported feature: %s. Supported features are: %s".formatted(name, featureNames())));
            requireLevel(feature, level);
        });
    }

    static MetadataVersion metadataLevel(int level) {
        return level(level).orElseThrow(() -> new CommandException("Unknown metadata.version " + level));
    }

    /** Describes the dependencies of {@code name=level}, for printing. */
    static String dependencies(String name, int level) {
        String label = name + "=" + level;
        if (name.equals(METADATA_VERSION)) {
            return "%s (%s) has no dependencies."
                    .formatted(label, metadataLevel(level).name());
        }
        if (name.equals(TIERED_STORAGE_VERSION) && level <= 1) {
            return label + " has no dependencies.";
        }
        Feature feature = feature(name).orElseThrow(() -> new CommandException("Unknown feature: " + name));
        requireLevel(feature, level);
        if (name.equals("eligible.leader.replicas.version") && level == 1) {
            return "%s requires:%n    %s=%d (%s)"
                    .formatted(
                            label,
                            METADATA_VERSION,
                            ELR_MIN_METADATA_LEVEL,
                            metadataLevel(ELR_MIN_METADATA_LEVEL).name());
        }
        return label + " has no dependencies.";
    }

    private static void requireLevel(Feature feature, int level) {
        if (level > feature.maxLevel()) {
            throw new CommandException("Feature level %d is not supported for feature %s (0 to %d are)"
                    .formatted(level, feature.name(), feature.maxLevel()));
        }
    }

    private static Optional<Feature> feature(String name) {
        return Stream.concat(FEATURES.stream(), Stream.of(OWN))
                .filter(f -> f.name().equals(name))
                .findFirst();
    }

    private static String featureNames() {
        return FEATURES.stream().map(Feature::name).sorted().collect(Collectors.joining(", "));
    }
}
