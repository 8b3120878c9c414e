package io.odradek.http.console.fields;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TimeTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"-0001", "-01", "+02:00", "Z"})
    void onlyATimeOfDayHasAnOffset(String suffix) {
        assertNotNull(TimeText.parse("2030-01-31 12:00" + suffix));
        assertNull(TimeText.parse("2030-01-31" + suffix));
    }
}
