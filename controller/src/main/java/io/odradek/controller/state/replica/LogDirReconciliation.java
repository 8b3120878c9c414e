package io.odradek.controller.state.replica;

import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TieringImage;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.TopicPartition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a re-registering broker still has the data that its previous incarnation acknowledged. It compares
 * directory ids and served offsets, because the same broker id can return with a blank or restored disk.
 *
 * <ul>
 *   <li>A missing directory may return with all its data: its replicas stay eligible and wait for it.
 *   <li>A directory whose served offset is lower than previously reported was restored from an older copy. Its
 *       former contents count as a separate, missing directory ({@link #supersededId}), which may also return.
 *   <li>A directory that was not fsynced before a crash may lack its last records.
 * </ul>
 */
final class LogDirReconciliation implements DepartingReplicas {
    private static final String CONSEQUENCE =
            "Replicas that another broker leads are copied again. A partition for which no other replica"
                    + " has all records stays leaderless until that disk returns, or until kafka-leader-election.sh"
                    + " --election-type unclean accepts the data loss.";

    private final BrokerRegistration registration;
    private final @Nullable BrokerImage previous;
    private final boolean sameIncarnation;

    /**
     * For directories that are not the copy that the metadata records: the id under which their replicas are tracked
     * from now on.
     */
    private final Map<UUID, UUID> remappedDirs = new HashMap<>();

    /**
     * @param previous the registration of its previous incarnation
     */
    LogDirReconciliation(BrokerRegistration registration, @Nullable BrokerImage previous) {
        this.registration = registration;
        this.previous = previous;
        this.sameIncarnation = previous != null && previous.incarnationId().equals(registration.incarnationId());
        if (previous != null && !sameIncarnation) {
            registration.servedOffsets().forEach((id, offset) -> compare(previous, id, offset));
        }
    }

    private void compare(BrokerImage previous, UUID directory, long offset) {
        long recordedOffset = previous.servedOffsets().getOrDefault(directory, 0L);
        // This may be the original disk, returning after an older copy had replaced it.
        UUID before = supersededId(directory, offset);
        if (offset < recordedOffset || previous.servedOffsets().containsKey(before)) {
            remappedDirs.put(directory, supersededId(directory, recordedOffset));
            remappedDirs.put(before, directory);
        }
    }

    /**
     * The synthetic id under which the metadata tracks a directory's former contents while an older copy replaces it.
     */
    private static UUID supersededId(UUID directory, long served) {
        return UUID.nameUUIDFromBytes((directory + "@" + served).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public boolean isDeparting(int id, UUID directory) {
        return id == registration.brokerId();
    }

    @Override
    public UUID directory(PartitionImage partition, int id) {
        return id == registration.brokerId() ? directory(partition.directory(id)) : partition.directory(id);
    }

    /** The id under which a directory is tracked from now on. A broker with one directory has all its replicas there. */
    UUID directory(UUID tracked) {
        UUID assigned = tracked;
        if (assigned.equals(PartitionImage.UNASSIGNED)
                && previous != null
                && previous.servedOffsets().size() == 1) {
            assigned = previous.servedOffsets().keySet().iterator().next();
        }
        return remappedDirs.getOrDefault(assigned, assigned);
    }

    @Override
    public RetainedData retainedData(int id, UUID directory) {
        if (id != registration.brokerId() || sameIncarnation) {
            return RetainedData.ALL;
        }
        if (directory.equals(PartitionImage.UNASSIGNED) && !hasAllPreviousDirs()) {
            return RetainedData.OLDER;
        }
        List<UUID> unclean = registration.uncleanLogDirs();
        boolean present = directory.equals(PartitionImage.UNASSIGNED)
                || registration.logDirs().contains(directory);
        return present
                        && registration.uncleanShutdown()
                        && (unclean.isEmpty()
                                || unclean.contains(directory)
                                || directory.equals(PartitionImage.UNASSIGNED))
                ? RetainedData.FLUSHED
                : RetainedData.ALL;
    }

    /** If so, a replica without a directory assignment must be present too. */
    private boolean hasAllPreviousDirs() {
        return previous != null
                && remappedDirs.isEmpty()
                && registration.logDirs().containsAll(previous.logDirs())
                && previous.servedOffsets().entrySet().stream()
                        .filter(directory -> directory.getValue() >= previous.epoch())
                        .allMatch(directory -> registration.logDirs().contains(directory.getKey()));
    }

    /**
     * The served offsets to store in the new registration.
     *
     * @param missingDirs from {@link #missingDirs(CommandContext)}; a missing directory without replicas is
     *     dropped
     */
    Map<UUID, Long> servedOffsets(Map<UUID, Integer> missingDirs) {
        if (previous == null || sameIncarnation) {
            return previous == null ? registration.servedOffsets() : previous.servedOffsets();
        }
        Map<UUID, Long> served = new HashMap<>(previous.servedOffsets());
        remappedDirs.forEach((before, remapped) -> {
            @Nullable Long offset = previous.servedOffsets().get(before);
            if (offset != null) {
                served.put(remapped, offset);
            }
        });
        served.keySet().retainAll(missingDirs.keySet());
        served.putAll(registration.servedOffsets());
        return served;
    }

    /** The missing directories, each with its number of replicas, including those of deleted topics. */
    SortedMap<UUID, Integer> missingDirs(CommandContext context) {
        int broker = registration.brokerId();
        List<UUID> directories = new ArrayList<>();
        for (TopicPartition tp : context.index().of(broker)) {
            directories.add(directory(BrokerStateChanges.partition(context, tp), broker));
        }
        for (DeletedTopic topic : context.image().deletedTopics().allRetained()) {
            topic.partitions().stream()
                    .filter(partition -> partition.isReplica(broker))
                    .forEach(partition -> directories.add(directory(topic.directory(partition, broker))));
        }
        SortedMap<UUID, Integer> missingDirs = new TreeMap<>();
        for (UUID directory : directories) {
            if (!directory.equals(PartitionImage.UNASSIGNED)
                    && !directory.equals(PartitionImage.LOST)
                    && !registration.logDirs().contains(directory)) {
                missingDirs.merge(directory, 1, Integer::sum);
            }
        }
        return missingDirs;
    }

    /** Warnings for the logs of the controller and the broker. */
    List<String> warnings(SortedMap<UUID, Integer> missingDirs, TieringImage tiering) {
        String consequence = tiering.backupAdvice() + CONSEQUENCE;
        List<String> warnings = new ArrayList<>();
        missingDirs.forEach((directory, replicas) -> warnings.add(
                remappedDirs.containsValue(directory)
                        ? ("A log directory of broker %d is older than what it had acknowledged (%d"
                                        + " replicas affected): was it restored from a backup or snapshot, or"
                                        + " wiped? %s")
                                .formatted(registration.brokerId(), replicas, consequence)
                        : ("Broker %d registered without its log directory %s, which has %d"
                                        + " replicas: was the disk replaced or not mounted? %s")
                                .formatted(
                                        registration.brokerId(), KafkaUuid.print(directory), replicas, consequence)));
        return warnings;
    }
}
