package io.odradek.broker.convert;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.FileRegion;
import io.odradek.broker.net.MemoryRegion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ConversionExecutorTest {
    private final ArrayDeque<Runnable> threads = new ArrayDeque<>();
    private final ArrayDeque<Runnable> nextRequests = new ArrayDeque<>();
    private long nowNanos;

    @Test
    void twoRunAtOnceAndTheOthersFollowInOrder() {
        ConversionExecutor conversions = new ConversionExecutor(threads::add, 1 << 20, () -> nowNanos);
        List<Integer> ran = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            int number = i;
            conversions.run("source", () -> ran.add(number));
        }
        assertEquals(2, threads.size());
        threads.remove().run();
        assertEquals(List.of(0, 2, 3, 4), ran);
        threads.remove().run();
        assertEquals(List.of(0, 2, 3, 4, 1), ran);
        conversions.run("source", () -> ran.add(5));
        threads.remove().run();
        assertEquals(5, ran.getLast());
    }

    @Test
    void aCheapSourceDoesNotWaitForManyExpensiveOnesNorStarveThem() {
        ConversionExecutor conversions = new ConversionExecutor(threads::add, 1 << 20, () -> nowNanos);
        List<Long> expensiveWaits = new ArrayList<>();
        List<Long> cheapWaits = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            repeat(conversions, i, 100_000_000, 5, expensiveWaits);
        }
        conversions.run("later", () -> repeat(conversions, "cheap", 1_000_000, 1_000, cheapWaits));
        threads.remove().run();

        assertTrue(expensiveWaits.size() > 4 * 400);
        assertTrue(cheapWaits.size() == 1_000, () -> cheapWaits.size() + " cheap conversions");
        assertTrue(cheapWaits.getFirst() <= 200_000_000, () -> "first wait: " + cheapWaits.getFirst());
        assertTrue(Collections.max(expensiveWaits) < 50_000_000_000L);
    }

    /** Submits each conversion soon after the previous one has ended, as a consumer does. */
    private void repeat(ConversionExecutor conversions, Object source, long costNanos, int times, List<Long> waits) {
        long submittedNanos = nowNanos;
        conversions.run(source, () -> {
            waits.add(nowNanos - submittedNanos);
            while (!nextRequests.isEmpty()) {
                nextRequests.remove().run();
            }
            nowNanos += costNanos;
            if (times > 1) {
                nextRequests.add(() -> repeat(conversions, source, costNanos, times - 1, waits));
            }
        });
    }

    @Test
    void failedConversionDoesNotBlockTheNext() {
        ConversionExecutor conversions = new ConversionExecutor(threads::add, 1 << 20, () -> nowNanos);
        List<Integer> ran = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            conversions.run("source", () -> {
                throw new NoClassDefFoundError("on purpose");
            });
        }
        conversions.run("source", () -> ran.add(1));
        threads.remove().run();
        assertEquals(List.of(1), ran);
    }

    @Test
    void grantsShrinkAsTheBudgetIsUsedButNeverReachZero() {
        ConversionExecutor conversions = new ConversionExecutor(threads::add, 64 << 20, () -> nowNanos);
        assertEquals(16 << 20, conversions.grant(100 << 20));
        assertEquals(12 << 20, conversions.grant(100 << 20));
        assertEquals(5, conversions.grant(5));
        for (int i = 0; i < 100; i++) {
            assertTrue(conversions.grant(100 << 20) >= 64 << 10);
        }
        assertEquals(64 << 10, conversions.grant(100 << 20));
    }

    /** A socket accepts only as much as fits into its send buffer. */
    @Test
    void heapRecordsAreWrittenInChunks() throws IOException {
        byte[] bytes = new byte[300_000];
        new java.util.Random(1).nextBytes(bytes);
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        WritableByteChannel narrow = new WritableByteChannel() {
            @Override
            public int write(ByteBuffer chunk) {
                int taken = Math.min(chunk.remaining(), 50_001);
                assertTrue(chunk.remaining() <= 64 << 10);
                for (int i = 0; i < taken; i++) {
                    sent.write(chunk.get());
                }
                return taken;
            }

            @Override
            public boolean isOpen() {
                return true;
            }

            @Override
            public void close() {}
        };
        var region = new MemoryRegion(() -> ByteBuffer.wrap(bytes).slice(1, 299_998), 299_998, 64 << 10, () -> {});
        while (region.transferred() < region.count()) {
            assertTrue(region.transferTo(narrow, region.transferred()) > 0);
        }
        assertArrayEquals(Arrays.copyOfRange(bytes, 1, 299_999), sent.toByteArray());
    }

    @Test
    void sentRecordsAreNoLongerCharged() throws IOException {
        ConversionExecutor conversions = new ConversionExecutor(threads::add, 64 << 20, () -> nowNanos);
        ByteBuffer records = ByteBuffer.allocate(1000).limit(700);
        conversions.charge(ConvertedRecords.chargeOf(records));
        assertEquals(1000, conversions.used());
        FileRegion message = (FileRegion) new ConvertedRecords(records, conversions).toMessage(_ -> false);
        assertEquals(700, message.count());
        assertEquals(700, message.transferTo(Channels.newChannel(new ByteArrayOutputStream()), 0));
        assertEquals(1000, conversions.used());
        message.release();
        assertEquals(0, conversions.used());
        conversions.charge(1000);
        ConvertedRecords unwanted = new ConvertedRecords(records, conversions);
        unwanted.drop();
        unwanted.drop();
        assertEquals(0, conversions.used());
        conversions.charge(1000);
        new ConvertedRecords(records, conversions).copyTo(ByteBuffer.allocate(700));
        assertEquals(0, conversions.used());
    }
}
