package io.odradek.controller.state.topic;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.Demotions;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.state.context.CommandContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the log directory of each new replica: the online, uncordoned directory with the fewest replicas (any online
 * one if all are cordoned), and a healthy one if possible.
 * The controller decides this so that a replica never has records in a directory that the
 * metadata does not name. Confined to one decision.
 */
public final class LogDirPlacement {
    private final CommandContext context;
    private final Demotions demotions;
    private final Map<UUID, Integer> chosen = new HashMap<>();

    public LogDirPlacement(CommandContext context) {
        this.context = context;
        this.demotions = context.sessions().health().demotions();
    }

    /** In the form of {@link PartitionImage#directories()}: empty if no broker has reported directories. */
    List<UUID> of(List<Integer> brokers) {
        List<UUID> directories = brokers.stream().map(this::choose).toList();
        return directories.stream().allMatch(PartitionImage.UNASSIGNED::equals) ? List.of() : directories;
    }

    public UUID choose(int brokerId) {
        @Nullable BrokerImage broker = context.image().brokers().get(brokerId);
        UUID best = PartitionImage.UNASSIGNED;
        int fewest = Integer.MAX_VALUE;
        for (UUID directory : broker == null ? List.<UUID>of() : candidates(broker)) {
            int replicas = context.index().replicaCount(directory) + chosen.getOrDefault(directory, 0);
            if (replicas < fewest) {
                best = directory;
                fewest = replicas;
            }
        }
        chosen.merge(best, 1, Integer::sum);
        return best;
    }

    private List<UUID> candidates(BrokerImage broker) {
        Set<UUID> cordoned = context.sessions().cordoned(broker.id());
        return avoiding(avoiding(broker.logDirs(), cordoned::contains), id -> demotions.ofDirectory(broker.id(), id));
    }

    private static List<UUID> avoiding(List<UUID> directories, Predicate<UUID> unwanted) {
        List<UUID> others = directories.stream().filter(unwanted.negate()).toList();
        return others.isEmpty() ? directories : others;
    }

    /** Whether all log directories of {@code broker} are cordoned, so that it gets no new partitions. */
    static boolean isCordoned(CommandContext context, BrokerImage broker) {
        return !broker.logDirs().isEmpty()
                && context.sessions().cordoned(broker.id()).containsAll(broker.logDirs());
    }
}
