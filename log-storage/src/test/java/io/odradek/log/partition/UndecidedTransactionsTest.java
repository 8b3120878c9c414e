package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UndecidedTransactionsTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 32, 320, 3_200})
    void theFirstOffsetFollowsAHighWatermarkThatIsManyMarkersBehind(int markersBehind) {
        var transactions = new UndecidedTransactions();
        for (long first = 0; first < 20_000; first += 2) {
            transactions.begin(first);
            transactions.end(first, first + 1);
            long highWatermark = Math.max(0, first + 2 - 2L * markersBehind);
            transactions.committed(highWatermark);

            long heldBack = highWatermark - transactions.firstOffset();
            assertTrue(heldBack >= 0 && heldBack <= 2L * markersBehind, heldBack + " offsets at " + highWatermark);
        }
    }
}
