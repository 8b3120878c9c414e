package io.odradek.tools.storage;

import io.odradek.log.dir.InitialFeatures;
import io.odradek.log.dir.InitialUsers;
import io.odradek.log.dir.InitialVoters;
import io.odradek.log.io.NioDisk;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.StorageSettings;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.storage.StorageFormatter.InitialQuorum;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code kafka-storage.sh format}: parses the command line, rejects contradictory options and formats the node's log
 * directories.
 */
@Command(name = "format", description = "Format the log directories of this node.")
final class FormatCommand extends Tool {

    @Option(
            names = {"-c", "--config"},
            required = true,
            paramLabel = "<server.properties>",
            description = "The node's configuration file.")
    @SuppressWarnings("NullAway.Init") // Required.
    private Path config;

    @Option(
            names = {"-t", "--cluster-id"},
            required = true,
            paramLabel = "<uuid>",
            description = "The cluster id, the same for all nodes; random-uuid generates one.")
    @SuppressWarnings("NullAway.Init") // Required.
    private String clusterId;

    @Option(
            names = {"-g", "--ignore-formatted"},
            description = "Skip directories that are already formatted.")
    private boolean ignoreFormatted;

    @Option(
            names = "--new-node",
            description = "Format only if none of this node's directories is formatted yet. On an existing"
                    + " node, an unformatted directory may be a disk that is not mounted.")
    private boolean newNode;

    @Option(
            names = {"-r", "--release-version"},
            paramLabel = "<release>",
            description = "The release whose feature levels the cluster starts with.")
    private @Nullable String release;

    @Option(
            names = {"-f", "--feature"},
            paramLabel = "<feature=level>",
            description = "The initial level of a feature; may be given several times.")
    private final List<String> features = new ArrayList<>();

    @Option(
            names = {"-S", "--add-scram"},
            paramLabel = "<credential>",
            description = "An initial SCRAM user: SCRAM-SHA-256=[name=anna,password=secret]. May be given"
                    + " several times; use the same values on all controllers.")
    private final List<String> scram = new ArrayList<>();

    @ArgGroup(exclusive = true, multiplicity = "0..1")
    private @Nullable QuorumOptions quorum;

    /** The options that bootstrap a dynamic quorum, when controller.quorum.voters is not set. */
    static final class QuorumOptions {
        @Option(
                names = {"-s", "--standalone"},
                required = true,
                description = "Bootstrap a dynamic quorum with this controller as its only voter.")
        private boolean standalone;

        @Option(
                names = {"-N", "--no-initial-controllers"},
                required = true,
                description = "This node joins a quorum that other nodes bootstrap.")
        private boolean none;

        @Option(
                names = {"-I", "--initial-controllers"},
                required = true,
                paramLabel = "<id@host:port:uuid,...>",
                description = "The initial voters of a dynamic quorum; the same list on every node.")
        private @Nullable String controllers;
    }

    @Override
    public Integer call() {
        requireUsable(clusterId);
        InitialUsers users =
                new InitialUsers(scram.stream().map(ScramUserOption::parse).toList());
        FeatureCatalog.MetadataVersion version = metadataVersion();
        StorageSettings settings = StorageSettings.load(config);
        StorageFormatter formatter = new StorageFormatter(new NioDisk(), new SecureRandom(), out());
        StorageFormatter.IfFormatted others = newNode
                ? StorageFormatter.IfFormatted.FORMAT_NONE
                : ignoreFormatted ? StorageFormatter.IfFormatted.FORMAT_OTHERS : StorageFormatter.IfFormatted.FAIL;
        formatter.format(
                settings,
                clusterId,
                version.name(),
                new StorageFormatter.InitialState(
                        initialQuorum(settings),
                        users,
                        new InitialFeatures(FeatureCatalog.initialLevels(version, FeatureCatalog.parse(features)))),
                others);
        return 0;
    }

    /** As in Apache Kafka, any printable word is a valid cluster id; it is compared as text. */
    static void requireUsable(String clusterId) {
        if (!clusterId.matches("[\\x21-\\x7e&&[^\\\\]]+") || clusterId.startsWith("-")) {
            throw new CommandException(
                    ("The cluster id '%s' is not usable: it must be one word of ASCII letters, digits and"
                                    + " punctuation; kafka-storage.sh random-uuid generates one")
                            .formatted(clusterId));
        }
    }

    private FeatureCatalog.MetadataVersion metadataVersion() {
        Map<String, Integer> levels = FeatureCatalog.parse(features);
        Integer level = levels.get(FeatureCatalog.METADATA_VERSION);
        if (level != null && release != null) {
            throw new CommandException(
                    "Use --release-version instead of --feature metadata.version=X to avoid ambiguity.");
        }
        FeatureCatalog.requireSupported(levels);
        FeatureCatalog.MetadataVersion version =
                release == null ? FeatureCatalog.latest() : FeatureCatalog.version(release);
        if (release != null || !FeatureCatalog.SELECTABLE.containsAll(levels.keySet())) {
            err().println(
                            "Note: the feature levels are valid, but only those of group.version, odradek.version, share.version, streams.version and transaction.version take effect.");
        }
        return level == null ? version : FeatureCatalog.metadataLevel(level);
    }

    private InitialQuorum initialQuorum(StorageSettings settings) {
        QuorumOptions chosen = quorum;
        if (settings.staticVoters()) {
            if (chosen != null && !chosen.none) {
                throw new CommandException(
                        "You cannot specify controller.quorum.voters and format the node with --initial-controllers or --standalone. If you want to use dynamic quorum, please remove controller.quorum.voters and specify controller.quorum.bootstrap.servers instead.");
            }
            return new InitialQuorum.Static();
        }
        if (chosen == null) {
            return defaultQuorum(settings);
        }
        if (chosen.standalone) {
            if (!settings.isController()) {
                throw new CommandException("You can only use --standalone on a controller.");
            }
            return new InitialQuorum.Standalone();
        }
        String controllers = chosen.controllers;
        if (controllers == null) {
            return new InitialQuorum.Static();
        }
        try {
            return new InitialQuorum.Listed(InitialVoters.parse(controllers));
        } catch (IllegalArgumentException e) {
            throw new CommandException("--initial-controllers: " + e.getMessage(), e);
        }
    }

    private static InitialQuorum defaultQuorum(StorageSettings settings) {
        if (!settings.isController()) {
            return new InitialQuorum.Static();
        }
        if (settings.isOnlyKnownController()) {
            return new InitialQuorum.Standalone();
        }
        throw new CommandException(
                "Because controller.quorum.voters is not set on this controller, you must specify one of the following: --standalone, --initial-controllers, or --no-initial-controllers.");
    }
}
