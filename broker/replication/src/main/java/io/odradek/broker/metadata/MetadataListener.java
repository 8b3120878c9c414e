package io.odradek.broker.metadata;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import java.util.Set;

/** Receives every metadata change, in order. */
public interface MetadataListener {

    /**
     * Called with the new current image and its difference from the previous one. Runs on the control event loop and
     * must not block; work for other event loops must be posted to them.
     */
    void onMetadata(ClusterImage image, ImageDelta delta);

    /** The controller is waiting for this broker to confirm that it has the current metadata. */
    default void onAckRequested() {}

    /**
     * The controller is removing these unfenced brokers from all ISRs. Called before the change that first removes one,
     * and after the change that fences it.
     */
    default void onDrainingBrokers(Set<Integer> brokers) {}
}
