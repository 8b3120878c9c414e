package io.odradek.tools.demo;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DemoPartsTest {

    @Test
    void concatenatedRecordsEqualTheFileForAnyContent() throws IOException {
        long seed = Seeds.first();
        System.out.println("DemoPartsTest seed " + seed);
        Random random = new Random(seed);
        for (int round = 0; round < 50; round++) {
            byte[] file = new byte[random.nextInt(3 * LineSource.MAX_RECORD_BYTES)];
            random.nextBytes(file);
            if (round % 2 == 0) {
                // Without line feeds, so that records are split by size.
                for (int i = 0; i < file.length; i++) {
                    if (file[i] == '\n') {
                        file[i] = 'x';
                    }
                }
            }
            LineSource lines = new LineSource(new ByteArrayInputStream(file));
            ByteArrayOutputStream together = new ByteArrayOutputStream();
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                assertTrue(line.length > 0 && line.length <= LineSource.MAX_RECORD_BYTES);
                together.writeBytes(line);
            }
            assertArrayEquals(file, together.toByteArray());
        }
    }

    @Test
    void aLineEndsWithItsLineFeed() throws IOException {
        LineSource lines = new LineSource(new ByteArrayInputStream("a\n\nb".getBytes(StandardCharsets.UTF_8)));
        assertArrayEquals("a\n".getBytes(StandardCharsets.UTF_8), lines.next());
        assertArrayEquals("\n".getBytes(StandardCharsets.UTF_8), lines.next());
        assertArrayEquals("b".getBytes(StandardCharsets.UTF_8), lines.next());
        assertEquals(null, lines.next());
    }

    @Test
    void gapCountsOnlyWhileARecordIsInFlight() {
        AckGapTracker ackGaps = new AckGapTracker();
        ackGaps.onSend(100);
        ackGaps.onAck(110);
        // Nothing is in flight from 110 to 500.
        ackGaps.onSend(500);
        ackGaps.onSend(510);
        ackGaps.onAck(530);
        ackGaps.onAck(590);
        assertEquals(60, ackGaps.longestNanos());
        assertEquals(3, ackGaps.acks());
    }
}
