package io.odradek.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EffortTest {
    @ParameterizedTest
    @CsvSource({"30, 0.1, 3", "31, .1, 4", "2, 0.001, 1", "500, 1, 500", "500, 20, 10000"})
    void aCountIsRoundedUpAndNeverZero(int fullCount, String factor, int expected) {
        assertEquals(expected, Effort.scale(fullCount, Effort.parse(factor)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "0,5", "full", "NaN"})
    void aFactorThatIsNoPositiveNumberIsRefused(String factor) {
        assertThrows(IllegalArgumentException.class, () -> Effort.parse(factor));
    }
}
