package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.api.ApiKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RequestOrderTest {
    @ParameterizedTest
    @CsvSource({
        "PRODUCE, PRODUCE, true",
        "FETCH, FETCH, true",
        "FETCH, PRODUCE, true",
        "PRODUCE, WRITE_TXN_MARKERS, true",
        "WRITE_SHARE_GROUP_STATE, PRODUCE, true",
        "PRODUCE, FETCH, false",
        "PRODUCE, END_TXN, false",
        "ADD_PARTITIONS_TO_TXN, PRODUCE, false",
        "CREATE_TOPICS, METADATA, false",
        "METADATA, METADATA, false"
    })
    void onlyIndependentRequestsOverlap(ApiKey first, ApiKey second, boolean overlap) {
        RequestOrder order = new RequestOrder();
        order.started(first);
        assertEquals(overlap, order.mayStart(second.id()));
        order.completed(first);
        assertTrue(order.mayStart(second.id()));
    }
}
