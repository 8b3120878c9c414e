package io.odradek.broker.replica.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class CleanerSettingsTest {
    @Test
    void offsetMapsShrinkOnlyOnASmallHeap() {
        var settings = new CleanerSettings(2, 1, 64 << 20, 0.9, 1);
        assertEquals(settings, settings.fit(1 << 30));
        assertEquals(4 << 20, settings.fit(48 << 20).mapBytes());
    }
}
