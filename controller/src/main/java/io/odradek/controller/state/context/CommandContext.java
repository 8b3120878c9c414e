package io.odradek.controller.state.context;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The state that a controller command may read.
 *
 * @param image includes all decisions so far, committed or not
 * @param nowMs monotonic time
 * @param nextOffset the log offset of this command's batch, if it has one
 * @param voterLevels the highest cluster level that each voter supports; empty for one not yet heard from
 */
public record CommandContext(
        ClusterImage image,
        PartitionIndex index,
        BrokerSessionTracker sessions,
        ControllerSettings settings,
        RandomGenerator random,
        long nowMs,
        long nextOffset,
        Supplier<Map<Integer, OptionalInt>> voterLevels) {

    /** Whether the broker may lead and be in an ISR: it is registered, unfenced, not shutting down and not being fenced. */
    public boolean isActive(int brokerId) {
        return isActive(image, brokerId) && !sessions.isDraining(brokerId);
    }

    public static boolean isActive(ClusterImage image, int brokerId) {
        @Nullable BrokerImage broker = image.brokers().get(brokerId);
        return broker != null && !broker.fenced() && !broker.inControlledShutdown();
    }

    /** Whether a replica in that log directory of the broker may lead and be in an ISR. */
    public boolean isActive(int brokerId, UUID directory) {
        return isActive(image, brokerId, directory) && !sessions.isDraining(brokerId);
    }

    public static boolean isActive(ClusterImage image, int brokerId, UUID directory) {
        @Nullable BrokerImage broker = image.brokers().get(brokerId);
        return isActive(image, brokerId) && broker != null && broker.hasOnline(directory);
    }

    /** The broker's first online log directory, if it has reported any. */
    public UUID firstDirectory(int brokerId) {
        @Nullable BrokerImage broker = image.brokers().get(brokerId);
        return broker == null || broker.logDirs().isEmpty()
                ? PartitionImage.UNASSIGNED
                : broker.logDirs().getFirst();
    }

    /** The racks in which every broker is inactive, or demoted for broken links. */
    public Set<String> racksOut() {
        Map<String, Boolean> out = new HashMap<>();
        image.brokers()
                .forEach((id, broker) -> out.merge(
                        broker.rack(), !isActive(id) || sessions.health().isUnreachable(id), Boolean::logicalAnd));
        out.remove("");
        out.values().removeIf(isOut -> !isOut);
        return out.keySet();
    }

    /** For a later part of the same decision, which must see the earlier parts. */
    public CommandContext withImage(ClusterImage draft) {
        return new CommandContext(draft, index, sessions, settings, random, nowMs, nextOffset, voterLevels);
    }

    public EffectiveConfigs configs() {
        return new EffectiveConfigs(image, settings);
    }
}
