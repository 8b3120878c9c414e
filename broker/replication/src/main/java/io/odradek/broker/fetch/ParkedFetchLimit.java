package io.odradek.broker.fetch;

import io.odradek.wire.message.FetchRequest;

/**
 * How many of a follower's fetch requests the leader may keep waiting. It is one less than the follower's in-flight
 * limit, so that the follower can always report a completed fsync. Each request carries it in the tagged field
 * {@code MaxParkedFetches}.
 */
public final class ParkedFetchLimit {
    public static final int DEFAULT = FetchRequest.builder().build().maxParkedFetches();

    /** Well below the in-flight requests at which a connection stops reading. */
    private static final int MAX = 96;

    private ParkedFetchLimit() {}

    public static int of(FetchRequest request) {
        return Math.clamp(request.maxParkedFetches(), DEFAULT, MAX);
    }
}
