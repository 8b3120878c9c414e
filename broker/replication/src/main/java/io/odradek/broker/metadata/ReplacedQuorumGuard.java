package io.odradek.broker.metadata;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.wire.offline.RecoveryGeneration;
import java.util.Collection;
import java.util.List;

/**
 * Stops a broker that receives metadata from controllers that a quorum recovery has replaced. Such metadata can arrive before the
 * broker's registration is refused. This guard must be the first listener, so that no other acts on that metadata.
 */
public final class ReplacedQuorumGuard implements MetadataListener {
    private final int generation;

    /** Both files of a log directory must show the recovery, so that one corrupt file stops no broker. */
    public ReplacedQuorumGuard(List<String> histories, Collection<Long> servedOffsets) {
        this.generation = Math.min(
                histories.stream().mapToInt(RecoveryGeneration::ofHistory).max().orElse(0),
                servedOffsets.stream()
                        .mapToInt(RecoveryGeneration::ofOffset)
                        .max()
                        .orElse(0));
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        if (RecoveryGeneration.ofOffset(image.offset()) < generation
                && !image.clusterId().isEmpty()) {
            throw new RegistrationRefusedException(
                    "This broker took part in quorum recovery %d, but the controllers have the earlier metadata history %s. %s"
                            .formatted(generation, MetadataHistory.of(image), MetadataHistory.REPLACED));
        }
    }
}
