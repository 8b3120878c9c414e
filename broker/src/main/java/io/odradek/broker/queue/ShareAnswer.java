package io.odradek.broker.queue;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.wire.api.ErrorCode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What has come of a {@link ShareCall}.
 *
 * @param error of the session; the rest is empty then
 * @param taken of the partitions that have records or an error, are new to the session, or had an error in the last response
 */
public record ShareAnswer(
        ErrorCode error,
        @Nullable String message,
        Map<PartitionKey, ErrorCode> acknowledged,
        Map<PartitionKey, Taken> taken) {

    public static ShareAnswer refused(ErrorCode error, String message) {
        return new ShareAnswer(error, message, Map.of(), Map.of());
    }
}
