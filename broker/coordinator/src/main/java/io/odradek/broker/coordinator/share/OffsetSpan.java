package io.odradek.broker.coordinator.share;

/** An inclusive range of offsets that all have the same value. */
public record OffsetSpan<V>(long first, long last, V value) {
    public long size() {
        return last - first + 1;
    }
}
