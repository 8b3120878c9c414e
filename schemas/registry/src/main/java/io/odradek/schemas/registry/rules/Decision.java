package io.odradek.schemas.registry.rules;

import io.odradek.common.schemas.LogRecord;
import java.util.List;

/**
 * The records that carry out a request, and its result once they are committed.
 *
 * @param records empty if nothing has to change
 * @param partial whether the records did not all fit into one batch. The operation is then decided again after this
 *     batch, and the result of the first decision counts.
 */
public record Decision<T>(List<LogRecord> records, T result, boolean partial) {
    static <T> Decision<T> unchanged(T result) {
        return new Decision<>(List.of(), result, false);
    }
}
