package io.odradek.tools.web.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class LoadTest {
    @Test
    void aRateNeedsTwoSamplesOfALogThatHasNotShrunk() {
        Load first = Load.UNKNOWN.then(100L, 5000L, 1);
        assertEquals(new Load(100L, 5000L, null, null), first);
        Load second = first.then(300L, 1000L, 2000);
        assertEquals(new Load(300L, 1000L, 100.0, null), second);
        assertEquals(new Load(null, 6000L, 100.0, null), first.plus(second));
    }
}
