package io.odradek.controller.state;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.PartitionImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * In which log directories new replicas begin: of those that work and are open to new ones (all, if
 * none is), the one with the fewest. The controller decides it, so that there is no moment at which
 * a replica may have records and nobody knows on which disk. Confined to one decision.
 */
final class LogDirPlacement {
    private final CommandContext context;
    private final Map<UUID, Integer> chosen = new HashMap<>();

    LogDirPlacement(CommandContext context) {
        this.context = context;
    }

    /** As {@link PartitionImage#directories()}: empty if nothing is known of any. */
    List<UUID> of(List<Integer> brokers) {
        List<UUID> directories = brokers.stream().map(this::choose).toList();
        return directories.stream().allMatch(PartitionImage.UNASSIGNED::equals) ? List.of() : directories;
    }

    UUID choose(int brokerId) {
        @Nullable BrokerImage broker = context.image().brokers().get(brokerId);
        UUID best = PartitionImage.UNASSIGNED;
        int fewest = Integer.MAX_VALUE;
        for (UUID directory : broker == null ? List.<UUID>of() : uncordoned(broker)) {
            int replicas = context.index().replicaCount(directory) + chosen.getOrDefault(directory, 0);
            if (replicas < fewest) {
                best = directory;
                fewest = replicas;
            }
        }
        chosen.merge(best, 1, Integer::sum);
        return best;
    }

    private List<UUID> uncordoned(BrokerImage broker) {
        Set<UUID> cordoned = context.sessions().cordoned(broker.id());
        List<UUID> uncordoned =
                broker.logDirs().stream().filter(id -> !cordoned.contains(id)).toList();
        return uncordoned.isEmpty() ? broker.logDirs() : uncordoned;
    }

    /** Whether new partitions pass {@code broker} by. */
    static boolean isCordoned(CommandContext context, BrokerImage broker) {
        return !broker.logDirs().isEmpty()
                && context.sessions().cordoned(broker.id()).containsAll(broker.logDirs());
    }
}
