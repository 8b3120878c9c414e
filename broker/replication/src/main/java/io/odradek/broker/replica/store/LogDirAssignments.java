package io.odradek.broker.replica.store;

import io.odradek.controller.image.PartitionImage;
import io.odradek.log.partition.CheckpointFile.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which log directory holds each replica of this broker, and chooses the directory for a new one. Confined to
 * the control event loop.
 */
public final class LogDirAssignments {

    /** The log directory in which to open a replica. */
    sealed interface Location {
        record Online(LogDirectory directory) implements Location {}

        /**
         * The replica is in an offline directory; creating it elsewhere would make a second copy.
         *
         * @param id the directory's id, if it is known
         */
        record Offline(UUID id) implements Location {}
    }

    private static final int MAX_PREFERENCES = 10_000;

    private final List<LogDirectory> directories;
    private final boolean hasUnreadableDirs;
    private final Map<Partition, LogDirectory> located = new HashMap<>();
    private final Map<LogDirectory, Integer> counts = new HashMap<>();

    /** The directories that operators requested for replicas that do not exist yet; the oldest entries are evicted. */
    private final Map<Partition, LogDirectory> preferred = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Partition, LogDirectory> eldest) {
            return size() > MAX_PREFERENCES;
        }
    };

    /** Partition names that were found in several directories; the metadata decides which copy is used. */
    private final Map<Partition, List<LogDirectory>> duplicates = new HashMap<>();

    /**
     * @param hasUnreadableDirs whether there are further directories, whose ids could not even be read
     */
    public LogDirAssignments(List<LogDirectory> directories, boolean hasUnreadableDirs) {
        this.directories = directories;
        this.hasUnreadableDirs = hasUnreadableDirs;
        for (LogDirectory directory : directories) {
            for (Partition partition : directory.partitionDir().keySet()) {
                @Nullable LogDirectory first = located.get(partition);
                if (first == null) {
                    put(partition, directory);
                } else {
                    duplicates
                            .computeIfAbsent(partition, _ -> new ArrayList<>(List.of(first)))
                            .add(directory);
                }
            }
        }
    }

    @Nullable
    LogDirectory of(Partition partition) {
        return located.get(partition);
    }

    /** Whether the name exists in several directories and has not been resolved yet. */
    boolean hasDuplicates(Partition partition) {
        return duplicates.containsKey(partition);
    }

    /**
     * Chooses among duplicate copies: the one in the directory that the metadata assigns, or else the first that can be
     * the replica.
     *
     * @param matchesTopic tests whether a directory's copy belongs to the topic that currently has the name
     * @param assigned a replica's directory according to the metadata, by name
     */
    void resolveDuplicates(BiPredicate<Partition, LogDirectory> matchesTopic, Function<Partition, UUID> assigned) {
        duplicates.forEach((partition, copies) -> {
            List<LogDirectory> candidates = copies.stream()
                    .filter(copy -> matchesTopic.test(partition, copy))
                    .toList();
            UUID assignedId = assigned.apply(partition);
            candidates.stream()
                    .filter(copy -> copy.id().equals(assignedId))
                    .findFirst()
                    .or(() -> candidates.stream().findFirst())
                    .ifPresent(copy -> put(partition, copy));
        });
        duplicates.clear();
    }

    /**
     * Returns the directory in which to open a replica, and records the choice.
     *
     * @param assigned its directory according to the metadata
     * @param isNew whether this broker has never hosted it before
     */
    Location find(Partition partition, UUID assigned, boolean isNew) {
        @Nullable LogDirectory known = located.get(partition);
        if (known == null) {
            @Nullable LogDirectory preference = preferred.remove(partition);
            @Nullable LogDirectory assignedDir = byId(assigned);
            if (isNew && preference != null && preference.isOnline()) {
                known = preference;
            } else if (assignedDir != null) {
                known = assignedDir;
            } else if (!isNew && mayBeInOfflineDir(assigned)) {
                return new Location.Offline(
                        assigned.equals(PartitionImage.UNASSIGNED) ? PartitionImage.LOST : assigned);
            } else {
                known = leastLoaded();
            }
            put(partition, known);
        }
        return known.isOnline() ? new Location.Online(known) : new Location.Offline(known.id());
    }

    /** Records the preferred directory of a replica that does not exist yet. */
    void prefer(Partition partition, LogDirectory directory) {
        preferred.put(partition, directory);
    }

    /** Records where a replica is. */
    void put(Partition partition, LogDirectory directory) {
        remove(partition);
        located.put(partition, directory);
        counts.merge(directory, 1, Integer::sum);
    }

    private @Nullable LogDirectory byId(UUID id) {
        for (LogDirectory directory : directories) {
            if (directory.id().equals(id)) {
                return directory;
            }
        }
        return null;
    }

    /** Whether the replica may be in an offline directory. */
    private boolean mayBeInOfflineDir(UUID assigned) {
        boolean unknown = assigned.equals(PartitionImage.UNASSIGNED) || assigned.equals(PartitionImage.LOST);
        return hasUnreadableDirs || (unknown && directories.stream().anyMatch(d -> !d.isOnline()));
    }

    private LogDirectory leastLoaded() {
        LogDirectory best = directories.getFirst();
        for (LogDirectory directory : directories) {
            if (directory.isOnline()
                    && (!best.isOnline() || counts.getOrDefault(directory, 0) < counts.getOrDefault(best, 0))) {
                best = directory;
            }
        }
        return best;
    }

    @Nullable
    LogDirectory remove(Partition partition) {
        @Nullable LogDirectory directory = located.remove(partition);
        if (directory != null) {
            counts.merge(directory, -1, Integer::sum);
        }
        return directory;
    }

    boolean remove(Partition partition, LogDirectory directory) {
        return directory.equals(of(partition)) && remove(partition) != null;
    }
}
