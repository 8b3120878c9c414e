package io.odradek.broker.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class CatchUpWindowTest {

    @Test
    void theWindowStopsGrowingOnAVeryLongLinkAndReopensWithEachReceipt() {
        var window = new CatchUpWindow();
        var partition = new FetchSessionPartition(
                new FetchSessionPartitions.ClientKey("t", new UUID(1, 2), 0), null, 0, ErrorCode.NONE);
        long roundTripNanos = 640_000_000;
        long offset = 0;
        List<Long> sizes = new ArrayList<>();
        for (int round = 0; round < 8; round++) {
            long from = offset;
            while (!window.isFull(partition)) {
                window.onSent(partition, ++offset, round * roundTripNanos);
            }
            sizes.add(offset - from);
            window.onReceived(partition, offset, (round + 1) * roundTripNanos);
        }
        assertEquals(List.of(1L, 2L, 4L, 8L, 16L, 16L, 16L, 16L), sizes);
    }
}
