package io.odradek.broker.queue;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.wire.api.ErrorCode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What has come of a {@link ShareCall}.
 *
 * @param error of the session; the rest is empty then
 * @param acquired of the partitions that have records or an error, are new to the session, or had an error in the last response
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
