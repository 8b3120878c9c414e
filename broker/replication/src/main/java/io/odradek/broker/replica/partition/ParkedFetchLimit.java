package io.odradek.broker.replica.partition;

import io.odradek.wire.message.FetchRequest;

/**
 * How many of a follower's fetch requests the leader may keep waiting. It is one less than the follower's in-flight
 * limit, so that the follower can always report a completed fsync. Each request carries it in the rack id, which
 * leaders otherwise ignore in a follower's fetch. Earlier releases neither send nor read it, and use {@link #DEFAULT}.
 */
public final class ParkedFetchLimit {
    public static final int DEFAULT = 3;

    /** Well below the in-flight requests at which a connection stops reading. */
    private static final int MAX = 96;

    private static final String PREFIX = "parked=";

    private ParkedFetchLimit() {}

    public static String toRackId(int limit) {
        return limit == DEFAULT ? "" : PREFIX + limit;
    }

    public static int of(FetchRequest request) {
        String rack = request.rackId();
        if (!rack.startsWith(PREFIX)) {
            return DEFAULT;
        }
        try {
            return Math.clamp(Integer.parseInt(rack, PREFIX.length(), rack.length(), 10), DEFAULT, MAX);
        } catch (NumberFormatException notALimit) {
            return DEFAULT;
        }
    }
}
