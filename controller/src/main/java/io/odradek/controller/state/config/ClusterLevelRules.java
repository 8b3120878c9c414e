package io.odradek.controller.state.config;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.upgrade.ReleaseLevels;
import java.util.List;
import java.util.Map;

/** Keeps every node of a cluster able to read what is written at its {@link ClusterLevel}. */
public final class ClusterLevelRules {
    private ClusterLevelRules() {}

    static void validateUpdate(CommandContext context, int level) throws ItemRejectedException {
        ClusterImage image = context.image();
        if (level < image.level()) {
            throw invalid(level, "It cannot be lowered.");
        }
        List<Integer> brokers = image.brokers().values().stream()
                .filter(broker -> broker.level() < level)
                .map(BrokerImage::id)
                .sorted()
                .toList();
        if (!brokers.isEmpty()) {
            throw invalid(
                    level,
                    "Brokers %s run an earlier release: upgrade them, or remove those that are gone with kafka-cluster.sh unregister."
                            .formatted(brokers));
        }
        // A controller that has not been heard from is known by the registration of the broker in its process.
        List<Integer> controllers = context.voterLevels().get().entrySet().stream()
                .filter(voter -> voter.getValue().isPresent()
                        ? voter.getValue().getAsInt() < level
                        : !image.brokers().containsKey(voter.getKey()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        if (!controllers.isEmpty()) {
            throw invalid(
                    level,
                    "Controllers %s are unreachable, or run an earlier release: start them on this release."
                            .formatted(controllers));
        }
    }

    private static ItemRejectedException invalid(int level, String reason) {
        return new ItemRejectedException(
                ErrorCode.INVALID_UPDATE_VERSION,
                "%s cannot be set to %d. %s".formatted(ClusterLevel.FEATURE, level, reason));
    }

    /** The broker treats the error as fatal. */
    public static void validateRegistration(ClusterImage image, BrokerImage broker) throws ItemRejectedException {
        if (broker.level() < image.level()) {
            throw new ItemRejectedException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "Broker %d cannot join: %s"
                            .formatted(broker.id(), ReleaseLevels.refusal(broker.level(), image.level())));
        }
    }
}
