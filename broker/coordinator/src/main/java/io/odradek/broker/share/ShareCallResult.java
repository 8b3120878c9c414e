package io.odradek.broker.share;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.wire.api.ErrorCode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of a ShareFetch or ShareAcknowledge request.
 *
 * @param error a session-level error; the maps are empty then
 * @param acquired for the partitions that have records or an error, are new to the session, or had an error in
 *     the last response
 */
public record ShareCallResult(
        ErrorCode error,
        @Nullable String message,
        Map<PartitionKey, ErrorCode> acknowledged,
        Map<PartitionKey, AcquisitionResult> acquired) {

    public static ShareCallResult failed(ErrorCode error, String message) {
        return new ShareCallResult(error, message, Map.of(), Map.of());
    }
}
