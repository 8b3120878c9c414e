package io.odradek.tools.storage;

import io.odradek.common.id.KafkaUuid;
import io.odradek.log.dir.ApacheDirectory;
import io.odradek.log.dir.InitialFeatures;
import io.odradek.log.dir.InitialUsers;
import io.odradek.log.dir.InitialVoters;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.io.Disk;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.StorageSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Formats a node's log directories. It checks all of them before changing any, and writes {@code meta.properties} last
 * in each, so that a directory counts as formatted only when it is complete.
 */
final class StorageFormatter {

    /** What to do if some directories are already formatted. */
    enum IfFormatted {
        FAIL,
        FORMAT_OTHERS,
        /** The node is not new, so an unformatted directory may be a disk that is not mounted. */
        FORMAT_NONE
    }

    /** The initial voters, users and feature levels of the cluster. */
    record InitialState(InitialQuorum quorum, InitialUsers users, InitialFeatures features) {}

    private final Disk disk;
    private final RandomGenerator random;
    private final PrintWriter out;

    StorageFormatter(Disk disk, RandomGenerator random, PrintWriter out) {
        this.disk = disk;
        this.random = random;
        this.out = out;
    }

    void format(
            StorageSettings settings,
            String clusterId,
            String metadataVersion,
            InitialState initial,
            IfFormatted ifFormatted) {
        List<Path> all = settings.allDirectories();
        List<Path> unformatted = new ArrayList<>();
        for (Path directory : all) {
            Optional<MetaProperties> meta = read(directory);
            if (meta.isEmpty()) {
                unformatted.add(directory);
                continue;
            }
            requireSame(directory, meta.get(), settings, clusterId);
            if (ifFormatted == IfFormatted.FAIL) {
                throw new CommandException(
                        "Log directory %s is already formatted. Use --ignore-formatted to ignore this directory and format the others."
                                .formatted(directory));
            }
        }
        if (unformatted.isEmpty()) {
            out.println("All of the log directories are already formatted.");
            return;
        }
        if (ifFormatted == IfFormatted.FORMAT_NONE && unformatted.size() < all.size()) {
            unformatted.forEach(directory -> out.printf(
                    "%s is not formatted, but this node is not new: check that its disk is mounted."
                            + " Leaving it unchanged; to start with it empty, format it with --ignore-formatted.%n",
                    directory));
            return;
        }
        MetadataDirPlan plan = plan(settings, initial.quorum);
        for (Path directory : unformatted) {
            boolean isMetadata = directory.equals(settings.metadataDirectory());
            String kind = isMetadata ? plan.metadataKind() : "data directory";
            out.printf("Formatting %s %s with metadata.version %s.%n", kind, directory, metadataVersion);
            UUID id = isMetadata ? plan.metadataDirectoryId() : KafkaUuid.random(random);
            Optional<InitialVoters> voters = isMetadata ? plan.voters() : Optional.empty();
            InitialUsers users = isMetadata ? initial.users : InitialUsers.NONE;
            write(
                    directory,
                    new MetaProperties(clusterId, settings.nodeId(), id),
                    voters,
                    users,
                    isMetadata ? initial.features : InitialFeatures.NONE);
        }
    }

    /** What is written to the metadata directory. */
    private record MetadataDirPlan(String metadataKind, UUID metadataDirectoryId, Optional<InitialVoters> voters) {}

    private MetadataDirPlan plan(StorageSettings settings, InitialQuorum initialQuorum) {
        return switch (initialQuorum) {
            case InitialQuorum.Static() ->
                new MetadataDirPlan("metadata directory", KafkaUuid.random(random), Optional.empty());
            case InitialQuorum.Standalone() -> {
                UUID id = KafkaUuid.random(random);
                StorageSettings.Endpoint endpoint =
                        settings.controllerEndpoint().orElseThrow();
                var self = new InitialVoters.Voter(settings.nodeId(), endpoint.host(), endpoint.port(), id);
                yield new MetadataDirPlan(
                        "dynamic metadata voter directory", id, Optional.of(new InitialVoters(List.of(self))));
            }
            case InitialQuorum.Listed(InitialVoters voters) ->
                voters.voter(settings.nodeId())
                        .map(self -> new MetadataDirPlan(
                                "dynamic metadata voter directory", self.directoryId(), Optional.of(voters)))
                        .orElseGet(() -> new MetadataDirPlan(
                                "dynamic metadata directory", KafkaUuid.random(random), Optional.of(voters)));
        };
    }

    private Optional<MetaProperties> read(Path directory) {
        try {
            Optional<String> refusal = ApacheDirectory.refusal(disk, directory);
            if (refusal.isPresent()) {
                throw new CommandException(refusal.get());
            }
            return MetaProperties.read(disk, directory);
        } catch (FileSystemException e) {
            throw unusable(directory, e);
        } catch (IOException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
    }

    private static void requireSame(Path directory, MetaProperties meta, StorageSettings settings, String clusterId) {
        Path file = MetaProperties.fileIn(directory);
        if (!meta.clusterId().equals(clusterId)) {
            throw new CommandException(
                    "Invalid cluster.id in: %s. Expected %s, but read %s".formatted(file, clusterId, meta.clusterId()));
        }
        if (meta.nodeId() != settings.nodeId()) {
            throw new CommandException("Invalid node.id in: %s. Expected %d, but read %d"
                    .formatted(file, settings.nodeId(), meta.nodeId()));
        }
    }

    private void write(
            Path directory,
            MetaProperties meta,
            Optional<InitialVoters> voters,
            InitialUsers users,
            InitialFeatures features) {
        try {
            disk.createDirectories(directory);
            Path parent = directory.getParent();
            if (parent != null) {
                disk.syncDirectory(parent);
            }
            if (voters.isPresent()) {
                voters.get().write(disk, directory);
            } else {
                disk.delete(InitialVoters.fileIn(directory));
            }
            users.write(disk, directory);
            features.write(disk, directory);
            meta.write(disk, directory);
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    private static CommandException unusable(Path directory, IOException e) {
        String user = System.getProperty("user.name");
        if (e instanceof AccessDeniedException denied) {
            return new CommandException(
                    ("Log directory %s cannot be written: user %s has no permission for %s. Grant the"
                                    + " permission, or choose another directory with log.dirs")
                            .formatted(directory, user, denied.getFile()),
                    e);
        }
        String reason = e instanceof FileSystemException fs && fs.getReason() != null
                ? fs.getFile() + ": " + fs.getReason()
                : String.valueOf(e.getMessage());
        return new CommandException(
                "Log directory %s cannot be used (%s). Choose another directory with log.dirs or metadata.log.dir"
                        .formatted(directory, reason),
                e);
    }

    /** The source of a node's initial voter set when its storage is formatted. */
    sealed interface InitialQuorum {

        /** Not stored in the directory: it comes from {@code controller.quorum.voters}, or from other nodes. */
        record Static() implements InitialQuorum {}

        /** This controller is the only voter. */
        record Standalone() implements InitialQuorum {}

        /** The voters listed in {@code --initial-controllers}. */
        record Listed(InitialVoters voters) implements InitialQuorum {}
    }
}
