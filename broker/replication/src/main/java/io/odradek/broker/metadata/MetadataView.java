package io.odradek.broker.metadata;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * This broker's current cluster metadata, like Apache's MetadataCache. Thread-safe: the image is immutable, and only
 * the metadata stream replaces it, atomically.
 */
public final class MetadataView {
    private final List<MetadataListener> listeners = new CopyOnWriteArrayList<>();
    private volatile ClusterImage current = ClusterImage.EMPTY;

    public ClusterImage current() {
        return current;
    }

    /** Adds a listener for subsequent changes. */
    public void addListener(MetadataListener listener) {
        listeners.add(listener);
    }

    public void removeListener(MetadataListener listener) {
        listeners.remove(listener);
    }

    /** Makes {@code delta.after()} current and notifies the listeners. Called on the control event loop. */
    public void publish(ImageDelta delta) {
        current = delta.after();
        for (MetadataListener listener : listeners) {
            listener.onMetadata(delta.after(), delta);
        }
    }

    /** The controller is waiting for this broker to confirm that it has the current metadata. */
    void notifyAckRequested() {
        listeners.forEach(MetadataListener::onAckRequested);
    }
}
