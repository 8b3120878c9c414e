package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ProducerPagesTest {
    @Test
    void itBehavesLikeASortedMapOfEntries() {
        Seeds.stream(100).forEach(seed -> {
            var random = new SplittableRandom(seed);
            var pages = new ProducerPages();
            var model = new TreeMap<Long, List<Object>>();
            String replay = "-Dodradek.seed=" + seed;
            for (int step = 0; step < 3_000; step++) {
                long id = random.nextInt(4) == 0 ? anySize(random) & Long.MAX_VALUE : random.nextLong(500);
                assertEquals(model.getOrDefault(id, List.of()), fields(pages.get(id)), replay);
                ProducerEntry entry = anyEntry(id, random);
                pages.put(entry);
                model.put(id, fields(entry));
                if (random.nextInt(300) == 0) {
                    int divisor = random.nextInt(1, 10);
                    boolean multiples = random.nextBoolean();
                    pages.removeIf(producer -> (producer.producerId() % divisor == 0) == multiples);
                    model.keySet().removeIf(key -> (key % divisor == 0) == multiples);
                }
                assertEquals(model.size(), pages.size(), replay);
            }
            List<List<Object>> all = new ArrayList<>();
            pages.forEach(producer -> all.add(fields(producer.entry())));
            assertEquals(List.copyOf(model.values()), all, replay);

            pages.removeIf(_ -> true);
            assertTrue(pages.heapBytes() < 200, replay);
        });
    }

    @Test
    void aProducerWithFiveBatchesTakesLessThan100Bytes() {
        var pages = new ProducerPages();
        long nowMs = 1_800_000_000_000L;
        for (int id = 0; id < 350; id++) {
            var entry = new ProducerEntry(1_000_000 + id, (short) 0, 1_000_000_000 + id);
            for (int i = 0; i < ProducerEntry.BATCHES; i++) {
                entry.add(new ProducerEntry.Batch(i, 1_000_000_000 + 350 * i + id, 0, nowMs + 5_000L * i, -id));
                entry.noteActivity(nowMs + 5_000L * i);
            }
            pages.put(entry);
        }
        assertTrue(pages.heapBytes() < 350 * 100, pages.heapBytes() + " bytes");
    }

    private static long anySize(SplittableRandom random) {
        return random.nextLong() >> random.nextInt(Long.SIZE);
    }

    private static ProducerEntry anyEntry(long id, SplittableRandom random) {
        var entry = new ProducerEntry(id, (short) anySize(random), anySize(random));
        for (int i = 0, count = random.nextInt(ProducerEntry.BATCHES + 1); i < count; i++) {
            int sequence = (int) anySize(random) & Integer.MAX_VALUE;
            int delta = (int) anySize(random) & Integer.MAX_VALUE;
            entry.batch(
                    i, new ProducerEntry.Batch(sequence, anySize(random), delta, anySize(random), random.nextInt()));
        }
        entry.noteActivity(anySize(random));
        entry.runStart((int) anySize(random));
        entry.hasOnlyMarkers(random.nextBoolean());
        entry.transactionStart(Math.max(-1, anySize(random)));
        entry.coordinatorEpoch(Math.max(-1, (int) anySize(random)));
        entry.lastMarker(Math.max(-1, anySize(random)));
        return entry;
    }

    private static List<Object> fields(@Nullable ProducerEntry entry) {
        return entry == null
                ? List.of()
                : List.of(
                        entry.producerId(),
                        entry.epoch(),
                        entry.knownSince(),
                        entry.lastSeenMs(),
                        entry.runStart(),
                        entry.hasOnlyMarkers(),
                        entry.transactionStart(),
                        entry.coordinatorEpoch(),
                        entry.lastMarker(),
                        IntStream.range(0, entry.batchCount())
                                .mapToObj(entry::batch)
                                .toList());
    }
}
