package io.odradek.broker.app.startup;

import io.odradek.config.node.NodeTopology;
import io.odradek.log.dir.ApacheDirectory;
import io.odradek.log.dir.InitialUsers;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.dir.RecoveryFiles;
import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.DataDirectories;
import io.odradek.log.io.DirectoryLock;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's directories, locked and verified to be formatted for this node and for one cluster. A missing or
 * unreadable directory of {@code log.dirs} is skipped and the others stay online (KIP-112), but a controller's metadata
 * log directory must be usable.
 *
 * @param ids the ids of the usable directories of {@code log.dirs}, in configuration order
 * @param metadataId the id of the metadata log directory
 */
public record NodeDirectories(String clusterId, Map<Path, UUID> ids, UUID metadataId, List<DirectoryLock> locks)
        implements AutoCloseable {
    /** Apache Kafka's name for the directory of the metadata log. */
    public static final String METADATA_LOG = "__cluster_metadata-0";

    private static final Logger LOG = LoggerFactory.getLogger(NodeDirectories.class);

    /**
     * @param config the configuration file, for the format command in error messages
     */
    public static NodeDirectories open(Disk disk, NodeTopology plan, Path config) throws StartupException {
        Set<Path> all = directoriesOf(plan);
        rejectApacheDirectories(disk, all);
        rejectUnfinishedRecovery(disk, plan.metadataDir());
        rejectUnfinishedRestore(disk, all);
        Map<Path, UUID> ids = new LinkedHashMap<>();
        List<DirectoryLock> locks = new ArrayList<>();
        String clusterId = "";
        UUID metadataId = new UUID(0, 0);
        @Nullable StartupException firstFailure = null;
        try {
            for (Path directory : all) {
                MetaProperties meta;
                try {
                    meta = read(disk, directory, all, config);
                    requireWritable(directory);
                } catch (StartupException e) {
                    if (isRequired(plan, directory)) {
                        throw e;
                    }
                    firstFailure = firstFailure == null ? e : firstFailure;
                    LOG.error(
                            "The log directory {} is offline, and so are its replicas: {}", directory, e.getMessage());
                    continue;
                }
                check(plan, directory, meta, clusterId);
                clusterId = meta.clusterId();
                if (plan.logDirs().contains(directory)) {
                    ids.put(directory, meta.directoryId());
                }
                if (directory.equals(plan.metadataDir())) {
                    metadataId = meta.directoryId();
                }
                locks.add(lock(directory));
            }
            if (ids.isEmpty() && firstFailure != null) {
                throw firstFailure;
            }
            return new NodeDirectories(clusterId, ids, metadataId, List.copyOf(locks));
        } catch (StartupException e) {
            closeAll(locks);
            throw e;
        }
    }

    /**
     * Closes a node's records to users outside its group, and its passwords and keys to all but its own. An offline
     * directory is skipped, because its path may be a mistake and name someone else's.
     */
    public void restrictAccess(Disk disk, NodeTopology plan) {
        for (Path directory : directoriesOf(plan)) {
            if (!ids.containsKey(directory) && plan.logDirs().contains(directory)) {
                continue;
            }
            DataDirectories.closeToOthers(disk, directory);
            for (String name : List.of(
                    METADATA_LOG, InitialUsers.FILE_NAME, TransferFiles.INITIAL_METADATA, RecoveryFiles.BACKUP)) {
                DataDirectories.makePrivate(disk, directory.resolve(name));
            }
        }
    }

    private static Set<Path> directoriesOf(NodeTopology plan) {
        Set<Path> all = new LinkedHashSet<>(plan.logDirs());
        all.add(plan.metadataDir());
        return all;
    }

    private static void rejectUnfinishedRecovery(Disk disk, Path metadataDir) throws StartupException {
        boolean unfinished;
        try {
            unfinished = disk.exists(metadataDir.resolve(RecoveryFiles.UNFINISHED));
        } catch (IOException e) {
            // Whether the node can run without this directory is decided when it is opened.
            return;
        }
        if (unfinished) {
            throw new StartupException(
                    "A quorum recovery in %s did not finish: run the same kafka-storage.sh recover command again."
                            .formatted(metadataDir));
        }
    }

    private static void rejectUnfinishedRestore(Disk disk, Set<Path> all) throws StartupException {
        for (Path directory : all) {
            boolean unfinished;
            try {
                unfinished = disk.exists(directory.resolve(RecoveryFiles.RESTORE_UNFINISHED));
            } catch (IOException e) {
                // Whether the node can run without this directory is decided when it is opened.
                continue;
            }
            if (unfinished) {
                throw new StartupException(
                        "A restore into %s did not finish: run the same kafka-storage.sh restore command again."
                                .formatted(directory));
            }
        }
    }

    /** Runs before any lock is taken, because locking creates a file. */
    private static void rejectApacheDirectories(Disk disk, Set<Path> all) throws StartupException {
        for (Path directory : all) {
            Optional<String> rejection;
            try {
                rejection = ApacheDirectory.refusal(disk, directory);
            } catch (IOException e) {
                // Whether the node can run without this directory is decided when it is opened.
                continue;
            }
            if (rejection.isPresent()) {
                throw new StartupException(rejection.get());
            }
        }
    }

    private static boolean isRequired(NodeTopology plan, Path directory) {
        return (plan.controller() && directory.equals(plan.metadataDir()))
                || !plan.logDirs().contains(directory);
    }

    private static MetaProperties read(Disk disk, Path directory, Set<Path> all, Path config) throws StartupException {
        Optional<MetaProperties> found;
        try {
            found = MetaProperties.read(disk, directory);
        } catch (IOException e) {
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
        if (found.isEmpty()) {
            throw new StartupException(
                    "The directory %s is not formatted. If it has held data, mount its disk or correct its path. If it is new, format it once, using the same cluster id on all nodes:%n%s"
                            .formatted(directory, formatCommand(config, findClusterId(disk, all))));
        }
        return found.get();
    }

    /** The cluster id of the first formatted directory; empty if there is none. */
    private static String findClusterId(Disk disk, Set<Path> all) {
        for (Path directory : all) {
            try {
                Optional<MetaProperties> found = MetaProperties.read(disk, directory);
                if (found.isPresent()) {
                    return found.get().clusterId();
                }
            } catch (IOException e) {
                // Try the next directory.
            }
        }
        return "";
    }

    /** A format command that the operator can paste into a shell. */
    private static String formatCommand(Path config, String clusterId) {
        String home = System.getProperty("odradek.home", ".");
        String storage = shellQuote(home + "/bin/kafka-storage.sh");
        return "%s format%s -t %s -c %s"
                .formatted(
                        storage,
                        clusterId.isEmpty() ? "" : " --ignore-formatted",
                        clusterId.isEmpty() ? "$(" + storage + " random-uuid)" : shellQuote(clusterId),
                        shellQuote(config.toString()));
    }

    /** Quotes a string as one shell word. */
    private static String shellQuote(String word) {
        return word.matches("[\\w/.:@%+=,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private static void check(NodeTopology plan, Path directory, MetaProperties meta, String clusterId)
            throws StartupException {
        if (meta.nodeId() != plan.nodeId()) {
            throw new StartupException(
                    "The directory %s belongs to node %d, but node.id is %d: correct node.id, or point log.dirs at this node's own directory."
                            .formatted(directory, meta.nodeId(), plan.nodeId()));
        }
        if (!clusterId.isEmpty() && !meta.clusterId().equals(clusterId)) {
            throw new StartupException(
                    "The directory %s belongs to cluster %s, the other directories of this node to %s: remove it from log.dirs, or empty it and format it again."
                            .formatted(directory, meta.clusterId(), clusterId));
        }
    }

    private static void requireWritable(Path directory) throws StartupException {
        if (!DirectoryLock.isWritable(directory)) {
            throw new StartupException(
                    "The directory %s is not writable: grant this user write permission, or change log.dirs."
                            .formatted(directory));
        }
    }

    private static DirectoryLock lock(Path directory) throws StartupException {
        try {
            Optional<DirectoryLock> lock = DirectoryLock.tryLock(directory);
            if (lock.isPresent()) {
                return lock.get();
            }
        } catch (IOException e) {
            throw new StartupException(
                    ("The directory %s cannot be locked (%s): grant this user write permission, or change"
                                    + " log.dirs.")
                            .formatted(directory, e.getMessage()),
                    e);
        }
        throw new StartupException(
                "The directory %s is in use: is another node running on it? Stop that one first.".formatted(directory));
    }

    @Override
    public void close() {
        closeAll(locks);
    }

    private static void closeAll(List<DirectoryLock> locks) {
        for (DirectoryLock lock : locks) {
            try {
                lock.close();
            } catch (IOException e) {
                LOG.warn("Failed to unlock a directory; the lock is released when the process exits.", e);
            }
        }
    }
}
