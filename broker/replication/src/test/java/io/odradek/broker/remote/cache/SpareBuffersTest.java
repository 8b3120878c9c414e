package io.odradek.broker.remote.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SpareBuffersTest {

    @Test
    void theOldestOfTooManyArraysAreDroppedAndNoLongerCounted() {
        var spares = new SpareBuffers();
        IntStream.rangeClosed(1, 320).forEach(length -> spares.add(new byte[length]));
        assertNull(spares.take(1, 288));
        IntStream.rangeClosed(289, 320).forEach(length -> assertNotNull(spares.take(length, length)));
        assertEquals(0, spares.bytes());
    }
}
