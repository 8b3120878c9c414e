package io.odradek.broker.coordinator.share;

import java.util.ArrayList;
import java.util.List;

/**
 * The persisted state of a record in a share group. It only advances: to a higher delivery count, to archiving, to
 * done.
 *
 * @param count the delivery count
 */
public record DeliveryStatus(State state, int count) {
    /** Acknowledged and archived records are not distinguished, so that all finished neighbours merge into one span. */
    public static final DeliveryStatus DONE = new DeliveryStatus(State.DONE, 1);

    private static final byte AVAILABLE = 0;
    private static final byte ACKNOWLEDGED = 2;
    private static final byte ARCHIVING = 3;
    private static final byte ARCHIVED = 4;

    /** In the order of progression. */
    public enum State {
        AVAILABLE,
        /** Rejected or out of delivery attempts; its dead-letter record is not written yet (KIP-1191). */
        ARCHIVING,
        DONE
    }

    /** Builds a span from the fields of a state batch. */
    public static OffsetSpan<DeliveryStatus> span(long first, long last, byte state, short count) {
        return new OffsetSpan<>(
                first,
                last,
                switch (state) {
                    case ACKNOWLEDGED, ARCHIVED -> DONE;
                    case ARCHIVING -> new DeliveryStatus(State.ARCHIVING, count);
                    default -> new DeliveryStatus(State.AVAILABLE, count);
                });
    }

    /** Creates a state batch, whose type differs in each message. */
    public interface StateBatchFactory<B> {
        B of(long first, long last, byte state, short count);
    }

    public static <B> List<B> batches(List<OffsetSpan<DeliveryStatus>> spans, StateBatchFactory<B> batch) {
        List<B> all = new ArrayList<>(spans.size());
        for (OffsetSpan<DeliveryStatus> span : spans) {
            all.add(batch.of(span.first(), span.last(), span.value().code(), (short) span.value().count));
        }
        return all;
    }

    private byte code() {
        return switch (state) {
            case AVAILABLE -> AVAILABLE;
            case ARCHIVING -> ARCHIVING;
            case DONE -> ACKNOWLEDGED;
        };
    }

    boolean isLaterThan(DeliveryStatus other) {
        return state == other.state ? count > other.count : state.compareTo(other.state) > 0;
    }
}
