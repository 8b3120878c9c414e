package io.odradek.broker.coordinator.share;

/** The offsets from {@code first} to {@code last}, both included, and what holds for each of them. */
public record OffsetSpan<V>(long first, long last, V value) {
    public long size() {
        return last - first + 1;
    }
}
