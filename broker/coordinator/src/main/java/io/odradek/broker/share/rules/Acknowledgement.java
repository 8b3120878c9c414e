package io.odradek.broker.share.rules;

import io.odradek.broker.coordinator.share.OffsetSpan;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's acknowledgement of the records from {@code first} to {@code last}.
 *
 * @param types one for all records, or one for each
 */
public record Acknowledgement(long first, long last, List<Byte> types) {
    /** In the order of their codes. */
    public enum Type {
        /** There was no record at the offset. */
        GAP,
        ACCEPT,
        RELEASE,
        REJECT,
        /** The member needs more time (KIP-1222). */
        RENEW
    }

    private static final List<Type> TYPES = List.of(Type.values());

    /** Converts acknowledgements to ordered spans; null if they overlap or are invalid. */
    public static @Nullable List<OffsetSpan<Type>> spans(List<Acknowledgement> all) {
        List<OffsetSpan<Type>> spans = new ArrayList<>();
        long next = 0;
        for (Acknowledgement one : all) {
            if (one.first < next || one.last < one.first || one.last == Long.MAX_VALUE || !one.addTo(spans)) {
                return null;
            }
            next = one.last + 1;
        }
        return spans;
    }

    private boolean addTo(List<OffsetSpan<Type>> spans) {
        int count = types.size();
        if (count != 1 && count != last - first + 1) {
            return false;
        }
        int from = 0;
        for (int i = 0; i < count; i++) {
            byte code = types.get(i);
            if (code < 0 || code >= TYPES.size()) {
                return false;
            }
            if (i == count - 1 || types.get(i + 1) != code) {
                spans.add(new OffsetSpan<>(first + from, i == count - 1 ? last : first + i, TYPES.get(code)));
                from = i + 1;
            }
        }
        return true;
    }
}
