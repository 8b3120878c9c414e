package io.odradek.broker.fetch;

import io.odradek.wire.message.FetchResponse;

/** Inspects fetch responses. */
public final class FetchResponses {
    private FetchResponses() {}

    public static boolean hasRecords(FetchResponse response) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(FetchResponse.PartitionData::records)
                .anyMatch(records -> records != null && records.sizeInBytes() > 0);
    }
}
