package io.odradek.controller.state;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What a command may look at.
 *
 * @param image with everything that was decided, committed or not
 * @param nowMs monotonic
 * @param nextOffset where this command's batch will stand in the log, if it has one
 */
record CommandContext(
        ClusterImage image,
        PartitionIndex index,
        BrokerSessionTracker sessions,
        ControllerSettings settings,
        RandomGenerator random,
        long nowMs,
        long nextOffset) {

    /** May lead, and may be in an ISR. */
    boolean isActive(int brokerId) {
        return isActive(image, brokerId);
    }

    static boolean isActive(ClusterImage image, int brokerId) {
        @Nullable BrokerImage broker = image.brokers().get(brokerId);
        return broker != null && !broker.fenced() && !broker.inControlledShutdown();
    }

    /** May a replica in that directory of the broker lead, and be in an ISR? */
    boolean isActive(int brokerId, UUID directory) {
        return isActive(image, brokerId, directory);
    }

    static boolean isActive(ClusterImage image, int brokerId, UUID directory) {
        @Nullable BrokerImage broker = image.brokers().get(brokerId);
        return isActive(image, brokerId) && broker != null && broker.hasOnline(directory);
    }

    /** A directory of the broker that works, if it has told of any. */
    UUID firstDirectory(int brokerId) {
        @Nullable BrokerImage broker = image.brokers().get(brokerId);
        return broker == null || broker.logDirs().isEmpty()
                ? PartitionImage.UNASSIGNED
                : broker.logDirs().getFirst();
    }

    EffectiveConfigs configs() {
        return new EffectiveConfigs(image, settings);
    }
}
