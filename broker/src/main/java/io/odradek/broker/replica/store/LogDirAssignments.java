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
 * In which log directory each replica of this broker is, and where a new one goes. Confined to the
 * control shard.
 */
public final class LogDirAssignments {

    /** Where a replica is to be opened. */
    sealed interface Location {
        record Online(LogDirectory directory) implements Location {}

        /**
         * In a directory that does not work: beginning it anew elsewhere would be a second copy.
         *
         * @param id of the directory, as far as it is known
         */
        record Offline(UUID id) implements Location {}
    }

    private static final int MAX_PREFERENCES = 10_000;

    private final List<LogDirectory> directories;
    private final boolean hasUnreadableDirs;
    private final Map<Partition, LogDirectory> located = new HashMap<>();

    /** Where operators want replicas that are not here yet; the oldest wishes are forgotten. */
    private final Map<Partition, LogDirectory> preferred = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Partition, LogDirectory> eldest) {
            return size() > MAX_PREFERENCES;
        }
    };

    /** Names that were found in several directories: metadata says which of them counts. */
    private final Map<Partition, List<LogDirectory>> duplicates = new HashMap<>();

    /**
     * @param hasUnreadableDirs there are others, of which not even the id is known
     */
    public LogDirAssignments(List<LogDirectory> directories, boolean hasUnreadableDirs) {
        this.directories = directories;
        this.hasUnreadableDirs = hasUnreadableDirs;
        for (LogDirectory directory : directories) {
            for (Partition partition : directory.partitionDir().keySet()) {
                @Nullable LogDirectory first = located.putIfAbsent(partition, directory);
                if (first != null) {
                    duplicates.computeIfAbsent(partition, _ -> new ArrayList<>(List.of(first)))
                            .add(directory);
                }
            }
        }
    }

    @Nullable
    LogDirectory of(Partition partition) {
        return located.get(partition);
    }

    /** Whether there are two of that name, of which nobody has said yet which one counts. */
    boolean hasDuplicates(Partition partition) {
        return duplicates.containsKey(partition);
    }

    /**
     * Metadata tells which of two copies counts: the one where it says the replica is, else the
     * first that can be the replica at all.
     *
     * @param matchesTopic whether a directory's copy is of the partition that has the name now
     * @param assigned where metadata says that replicas are, by name
     */
    void resolveDuplicates(BiPredicate<Partition, LogDirectory> matchesTopic, Function<Partition, UUID> assigned) {
        duplicates.forEach((partition, copies) -> {
            List<LogDirectory> candidates =
                    copies.stream().filter(copy -> matchesTopic.test(partition, copy)).toList();
            UUID assignedId = assigned.apply(partition);
            candidates.stream()
                    .filter(copy -> copy.id().equals(assignedId))
                    .findFirst()
                    .or(() -> candidates.stream().findFirst())
                    .ifPresent(copy -> located.put(partition, copy));
        });
        duplicates.clear();
    }

    /**
     * The home of a replica that is to be opened, from now on.
     *
     * @param assigned what metadata says
     * @param isNew this broker never had it before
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
                return new Location.Offline(assigned.equals(PartitionImage.UNASSIGNED) ? PartitionImage.LOST : assigned);
            } else {
                known = leastLoaded();
            }
            located.put(partition, known);
        }
        return known.isOnline() ? new Location.Online(known) : new Location.Offline(known.id());
    }

    /** Where a replica is to be when it comes. */
    void prefer(Partition partition, LogDirectory directory) {
        preferred.put(partition, directory);
    }

    /** A replica has moved. */
    void put(Partition partition, LogDirectory directory) {
        located.put(partition, directory);
    }

    private @Nullable LogDirectory byId(UUID id) {
        for (LogDirectory directory : directories) {
            if (directory.id().equals(id)) {
                return directory;
            }
        }
        return null;
    }

    /** Whether it may be in a directory that does not work. */
    private boolean mayBeInOfflineDir(UUID assigned) {
        boolean unknown = assigned.equals(PartitionImage.UNASSIGNED) || assigned.equals(PartitionImage.LOST);
        return hasUnreadableDirs || (unknown && directories.stream().anyMatch(d -> !d.isOnline()));
    }

    private LogDirectory leastLoaded() {
        Map<LogDirectory, Integer> count = new HashMap<>();
        located.values().forEach(directory -> count.merge(directory, 1, Integer::sum));
        LogDirectory best = directories.getFirst();
        for (LogDirectory directory : directories) {
            if (directory.isOnline()
                    && (!best.isOnline() || count.getOrDefault(directory, 0) < count.getOrDefault(best, 0))) {
                best = directory;
            }
        }
        return best;
    }

    @Nullable
    LogDirectory remove(Partition partition) {
        return located.remove(partition);
    }

    boolean remove(Partition partition, LogDirectory directory) {
        return located.remove(partition, directory);
    }
}
