package io.odradek.broker.replica.follow;

import java.util.ArrayDeque;

/**
 * How many requests a follower keeps in flight on one connection. Pure.
 *
 * <p>The leader can send records only in response to a request, so on a long link enough must be under way that one is
 * always waiting there. The window grows with each response that took little more than a round trip, because its
 * records had to wait for the request. It shrinks with each request that was not needed, and while large responses queue
 * on the link. A short link has a window of 1: records that wait for the next request share a response, which saves
 * more than the wait costs.
 */
final class FetchWindow {
    static final int MAX_SIZE = 32;

    /** The window has one more request for each such part of the round trip. */
    private static final long NANOS_PER_REQUEST = 250_000;

    private static final int LARGE_RESPONSE_BYTES = 256 << 10;

    private final ArrayDeque<Long> sentNanos = new ArrayDeque<>();

    /**
     * The shortest response time on this connection. The leader never delays the first response of a session, but may
     * delay all later ones, so a minimum of recent responses would mistake a quiet leader for a distant one.
     */
    private long roundTripNanos = Long.MAX_VALUE;

    private int size = 1;
    private int announcedLimit = limit();
    private long lastSentNanos;
    private boolean refilling;

    /** Leaves room for a progress report per response, beside the requests that fill the window. */
    private int limit() {
        return 2 * size + 2;
    }

    /** Whether a request should be sent even if it has nothing to report. */
    boolean needsRequest() {
        return sentNanos.isEmpty() || isRefilling();
    }

    /** The window is filled only after a response with data, so an idle fetcher has one request in flight. */
    boolean isRefilling() {
        return refilling && sentNanos.size() < size;
    }

    /** Whether a request with a report may be sent. The leader may still hold as many as the last request allowed. */
    boolean hasRoom() {
        return sentNanos.size() < Math.max(announcedLimit, limit());
    }

    /**
     * How long the next request must wait. A window that cannot grow any more is spread over the round trip, because
     * after a burst of requests, records would wait for the rest of it.
     */
    long delayNanos(long nowNanos) {
        return size < MAX_SIZE ? 0 : Math.max(0, lastSentNanos + roundTripNanos / MAX_SIZE - nowNanos);
    }

    /** Returns how many requests the leader may keep waiting once it has this one. */
    int onSend(long nowNanos) {
        sentNanos.add(nowNanos);
        lastSentNanos = nowNanos;
        refilling = isRefilling();
        announcedLimit = limit();
        return announcedLimit - 1;
    }

    /** @param hasData whether the response lists any partition */
    void onResponse(boolean hasData, long recordBytes, long nowNanos) {
        long elapsed = nowNanos - sentNanos.remove();
        roundTripNanos = Math.min(roundTripNanos, elapsed);
        if (!hasData || (recordBytes >= LARGE_RESPONSE_BYTES && elapsed > 3 * roundTripNanos)) {
            size--;
        } else if (elapsed <= roundTripNanos * 3 / 2) {
            size++;
        }
        size = Math.clamp(size, 1, (int) Math.min(MAX_SIZE, 1 + roundTripNanos / NANOS_PER_REQUEST));
        refilling = (refilling || hasData) && sentNanos.size() < size;
    }
}
