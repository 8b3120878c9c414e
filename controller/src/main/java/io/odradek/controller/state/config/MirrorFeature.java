package io.odradek.controller.state.config;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.GatedFeature;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.mirror.MirrorImage;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.BrokerFeature;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The rules of the feature {@code mirror.version}. A broker of an earlier release would accept writes to a mirror topic. */
public final class MirrorFeature {
    private MirrorFeature() {}

    /** The record that raises the feature for the first mirror. */
    public static List<MetadataRecord> require(CommandContext context) throws ItemRejectedException {
        if (GatedFeature.MIRRORING.isEnabled(context.image())) {
            return List.of();
        }
        validateUpdate(context, 1);
        return List.of(ImageRecords.feature(MirrorImage.FEATURE, 1));
    }

    static void validateUpdate(CommandContext context, int level) throws ItemRejectedException {
        Set<String> mirrors = new TreeSet<>(context.image().mirrors().mirrors().keySet());
        Optional<String> obstacle = level > 0
                ? SchemaValidationFeature.obstacleToRaising(context, BrokerFeature.MIRRORING, GatedFeature.MIRRORING)
                : Optional.of("Delete the mirrors %s first.".formatted(mirrors)).filter(_ -> !mirrors.isEmpty());
        if (obstacle.isPresent()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_UPDATE_VERSION,
                    "%s cannot be set to %d. %s".formatted(MirrorImage.FEATURE, level, obstacle.get()));
        }
    }

    /** The error is one that brokers of every release treat as fatal. */
    public static void validateRegistration(ClusterImage image, BrokerImage broker) throws ItemRejectedException {
        if (!broker.supports(BrokerFeature.MIRRORING) && GatedFeature.MIRRORING.isEnabled(image)) {
            throw new ItemRejectedException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "Broker %d runs a release without cluster mirrors, which this cluster uses. Upgrade it. To downgrade the cluster, first stop and delete all mirrors, and run kafka-features.sh disable --feature %s."
                            .formatted(broker.id(), MirrorImage.FEATURE));
        }
    }
}
