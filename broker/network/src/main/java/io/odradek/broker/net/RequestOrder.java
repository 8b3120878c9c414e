package io.odradek.broker.net;

import io.odradek.wire.api.ApiKey;
import java.util.BitSet;

/**
 * Makes the pipelined requests of a connection take effect in the order in which they were sent: a request starts when
 * the earlier ones have completed. Apache Kafka does so without exception; here the APIs that carry the load overlap.
 * Confined to the connection's event loop.
 */
final class RequestOrder {
    /** Consecutive requests of one of these may overlap, because they reach a partition or coordinator in order. */
    private static final BitSet OVERLAPPING = ids(
            ApiKey.PRODUCE, ApiKey.LIST_OFFSETS, ApiKey.OFFSET_COMMIT, ApiKey.HEARTBEAT, ApiKey.ADD_PARTITIONS_TO_TXN);

    /** Brokers send these for unrelated transactions and groups over one connection. */
    private static final BitSet UNORDERED = ids(
            ApiKey.WRITE_TXN_MARKERS,
            ApiKey.INITIALIZE_SHARE_GROUP_STATE,
            ApiKey.READ_SHARE_GROUP_STATE,
            ApiKey.WRITE_SHARE_GROUP_STATE,
            ApiKey.DELETE_SHARE_GROUP_STATE,
            ApiKey.READ_SHARE_GROUP_STATE_SUMMARY);

    private int runningApi;
    private int running;

    boolean mayStart(int apiKey) {
        return running == 0 || (apiKey == runningApi && OVERLAPPING.get(apiKey)) || UNORDERED.get(apiKey);
    }

    void started(ApiKey api) {
        if (blocksLaterRequests(api)) {
            runningApi = api.id();
            running++;
        }
    }

    void completed(ApiKey api) {
        if (blocksLaterRequests(api)) {
            running--;
        }
    }

    /** A fetch changes nothing, and may be waiting for the records of the next request. */
    private static boolean blocksLaterRequests(ApiKey api) {
        return api != ApiKey.FETCH && !UNORDERED.get(api.id());
    }

    private static BitSet ids(ApiKey... apis) {
        BitSet ids = new BitSet();
        for (ApiKey api : apis) {
            ids.set(api.id());
        }
        return ids;
    }
}
