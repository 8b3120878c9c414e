package io.odradek.tools.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HistoryTimeTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-03-10T02:30+01:00[Europe/Prague]");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            02:00                         | 2026-03-10T01:00:00Z
            ' 2:00 '                      | 2026-03-10T01:00:00Z
            03:00                         | 2026-03-09T02:00:00Z
            01:15:30.25z                  | 2026-03-10T01:15:30.250Z
            01:00 UTC                     | 2026-03-10T01:00:00Z
            2026-03-01                    | 2026-02-28T23:00:00Z
            2026-03-01T02:00              | 2026-03-01T01:00:00Z
            2026-03-01 02:00:05,123       | 2026-03-01T01:00:05.123Z
            2026-07-01t02:00              | 2026-07-01T00:00:00Z
            2026-03-01T02:00Z             | 2026-03-01T02:00:00Z
            2026-03-01T02:00:00+05:30     | 2026-02-28T20:30:00Z
            2026-03-01 02:00:00 -0800     | 2026-03-01T10:00:00Z
            2h                            | 2026-03-09T23:30:00Z
            1h30m                         | 2026-03-10T00:00:00Z
            10 minutes ago                | 2026-03-10T01:20:00Z
            -2d                           | 2026-03-08T01:30:00Z
            500ms                         | 2026-03-10T01:29:59.500Z
            PT15M                         | 2026-03-10T01:15:00Z
            now                           | 2026-03-10T01:30:00Z
            1772330400                    | 2026-03-01T02:00:00Z
            1772330400123                 | 2026-03-01T02:00:00.123Z
            """)
    void timesAreReadAsPeopleTypeThem(String text, String expected) {
        assertEquals(Instant.parse(expected), Instant.ofEpochMilli(HistoryTime.parse(text, NOW)));
    }

    @Test
    void anEndIsTheNextSuchTimeAfterTheStartOrTheEndOfItsDate() {
        assertEquals("2026-03-10T02:00:00Z", end("02:00", "03:00"));
        assertEquals("2026-03-10T00:00:00Z", end("23:00", "01:00"));
        assertEquals("2026-03-01T02:00:00Z", end("2026-03-01T02:00", "03:00"));
        assertEquals("2026-03-01T22:59:59.999Z", end("2026-03-01", "2026-03-01"));
    }

    private static String end(String from, String to) {
        return Instant.ofEpochMilli(HistoryTime.parseEnd(to, HistoryTime.parse(from, NOW), NOW))
                .toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Z", "2", "25:00", "02:60", "2026-02-30", "2x", "02:00+25", "999999999w", "P", "2h\n3"})
    void anythingElseIsRefusedWithExamples(String text) {
        String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> HistoryTime.parse(text, NOW))
                .getMessage());

        assertTrue(message.contains("is not a time such as 02:00") && !message.contains("\n"), message);
    }
}
