package io.odradek.broker.metadata;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * This broker's current cluster metadata, like Apache's MetadataCache. Thread-safe: the image is immutable, and only
 * the metadata stream replaces it, atomically.
 */
public final class MetadataView {
    private final List<MetadataListener> listeners = new CopyOnWriteArrayList<>();
    private volatile ClusterImage current = ClusterImage.EMPTY;
    // This field and the next are confined to the control event loop.
    private Set<Integer> draining = Set.of();
    private long drainingOffset;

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

    /** Notes the brokers that are draining as of the change at {@code offset}, which is about to be published. */
    void addDraining(long offset, List<Integer> brokers) {
        if (!brokers.isEmpty()) {
            drainingOffset = offset;
            setDraining(Stream.concat(draining.stream(), brokers.stream()));
        }
    }

    /**
     * Forgets the draining brokers that were fenced or had a live session at {@code offset}, unless that is older than
     * what made them draining, or newer than this view, which may not show them as fenced yet.
     */
    void retainDraining(long offset, List<Integer> absent) {
        boolean applies = offset >= drainingOffset && offset <= current.offset();
        if (applies && !draining.isEmpty()) {
            setDraining(draining.stream().filter(absent::contains));
        }
    }

    private void setDraining(Stream<Integer> brokers) {
        Set<Integer> changed = brokers.collect(Collectors.toUnmodifiableSet());
        if (!changed.equals(draining)) {
            draining = changed;
            listeners.forEach(listener -> listener.onDrainingBrokers(changed));
        }
    }

    /** The controller is waiting for this broker to confirm that it has the current metadata. */
    void notifyAckRequested() {
        listeners.forEach(MetadataListener::onAckRequested);
    }
}
