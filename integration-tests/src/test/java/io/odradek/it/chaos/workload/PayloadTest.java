package io.odradek.it.chaos.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.history.RecordId;
import org.junit.jupiter.api.Test;

/** A payload identifies its writer, and corruption is detected. */
final class PayloadTest {
    @Test
    void payloadRoundTrips() {
        for (int sequence = 0; sequence < 1_000; sequence++) {
            assertEquals(RecordId.of(3, sequence), Payload.decode(Payload.encode(3, sequence)));
        }
    }

    @Test
    void everyFlippedBitIsDetected() {
        byte[] bytes = Payload.encode(1, 2);
        for (int bit = 0; bit < bytes.length * 8; bit++) {
            bytes[bit / 8] ^= (byte) (1 << bit % 8);
            assertEquals(RecordId.CORRUPT, Payload.decode(bytes), "bit " + bit);
            bytes[bit / 8] ^= (byte) (1 << bit % 8);
        }
    }

    @Test
    void truncatedValueIsCorrupt() {
        assertEquals(RecordId.CORRUPT, Payload.decode(new byte[5]));
    }
}
