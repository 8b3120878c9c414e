package io.odradek.controller.state;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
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
 * What a broker that returns has brought of what its former life had acknowledged. Trusted is a
 * directory and what it remembers, never the broker's number: its disk may be a new one, or an
 * older copy of the one it had.
 *
 * <ul>
 *   <li>A directory that is away may come back with all it had: its replicas stay eligible and wait
 *       for it.
 *   <li>One that remembers to have served less long than it told before was set back. What it was
 *       counts as another directory ({@link #supersededId}), which is away, and may come back, too.
 *   <li>One that was not flushed before a crash may lack the last records.
 * </ul>
 */
final class LogDirReconciliation implements DepartingReplicas {
    private static final String CONSEQUENCE =
            "Those that others lead are copied anew. A partition of which nobody else has all records stays without a leader until that disk is back, or until kafka-leader-election.sh --election-type unclean gives its records up.";

    private final BrokerRegistration registration;
    private final @Nullable BrokerImage previous;
    private final boolean sameIncarnation;

    /** Directories that are not what metadata says: where its replicas are to be looked for. */
    private final Map<UUID, UUID> remappedDirs = new HashMap<>();

    /**
     * @param previous what is known of its former life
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
        // It may be the very disk that an older copy had taken the place of.
        UUID before = supersededId(directory, offset);
        if (offset < recordedOffset || previous.servedOffsets().containsKey(before)) {
            remappedDirs.put(directory, supersededId(directory, recordedOffset));
            remappedDirs.put(before, directory);
        }
    }

    /** By which metadata knows what a directory was, while an older copy of it is in its place. */
    private static UUID supersededId(UUID directory, long served) {
        return UUID.nameUUIDFromBytes((directory + "@" + served).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public boolean isDeparting(int id, UUID directory) {
        return id == registration.brokerId();
    }

    /** A broker with one directory has everything there, whether it has said so or not. */
    @Override
    public UUID directory(PartitionImage partition, int id) {
        UUID assigned = partition.directory(id);
        if (id != registration.brokerId()) {
            return assigned;
        }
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

    /** Then a replica of which nobody said where it is must be here, too. */
    private boolean hasAllPreviousDirs() {
        return previous != null
                && remappedDirs.isEmpty()
                && registration.logDirs().containsAll(previous.logDirs())
                && previous.servedOffsets().entrySet().stream()
                        .filter(directory -> directory.getValue() >= previous.epoch())
                        .allMatch(directory -> registration.logDirs().contains(directory.getKey()));
    }

    /**
     * What is to be known of its directories from now on.
     *
     * @param missingDirs from {@link #missingDirs(CommandContext)}: nothing is remembered of one that nobody asks for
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

    /** Directories that are not here, and how many replicas are in them. */
    SortedMap<UUID, Integer> missingDirs(CommandContext context) {
        SortedMap<UUID, Integer> missingDirs = new TreeMap<>();
        for (TopicPartition tp : context.index().of(registration.brokerId())) {
            UUID directory = directory(BrokerStateChanges.partition(context, tp), registration.brokerId());
            if (!directory.equals(PartitionImage.UNASSIGNED)
                    && !directory.equals(PartitionImage.LOST)
                    && !registration.logDirs().contains(directory)) {
                missingDirs.merge(directory, 1, Integer::sum);
            }
        }
        return missingDirs;
    }

    /** In sentences, for the logs of controllers and of the broker. */
    List<String> warnings(SortedMap<UUID, Integer> missingDirs) {
        List<String> warnings = new ArrayList<>();
        missingDirs.forEach((directory, replicas) -> warnings.add(
                remappedDirs.containsValue(directory)
                        ? "A log directory of broker %d is older than what it had acknowledged, of %d replicas: a backup, a snapshot or a blank disk? %s"
                                .formatted(registration.brokerId(), replicas, CONSEQUENCE)
                        : "Broker %d came without its log directory %s, which has %d replicas: an exchanged or unmounted disk? %s"
                                .formatted(registration.brokerId(), Uuids.toString(directory), replicas, CONSEQUENCE)));
        return warnings;
    }
}
