package io.odradek.http.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.odradek.http.console.http.RequestParams;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.LogRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Tests how a search marks transactional, delayed and corrupt records. */
final class RecordMarksTest {
    private static final long NOW_MS = 1_000_000;

    private static SearchRangeReader reader(FakeTopic topic) {
        var excerpts = new ExcerptFactory(RecordDecoder.of("t", new RequestParams("")), false, NOW_MS);
        return new SearchRangeReader(topic, _ -> true, excerpts, () -> false);
    }

    private static List<RecordExcerpt> allPages(FakeTopic topic, boolean backward) {
        List<RecordExcerpt> found = new ArrayList<>();
        for (var rest = List.of(new SearchRange(0, 0, topic.end(0)), new SearchRange(1, 0, topic.end(1)));
                !rest.isEmpty(); ) {
            var page = RecordSearch.run(reader(topic), rest, backward);
            found.addAll(page.found());
            rest = page.remaining();
        }
        return found;
    }

    private static ByteBuffer append(FakeTopic topic, int partition, int records) {
        var batch = new BatchBuilder().baseOffset(topic.end(partition));
        for (int i = 0; i < records; i++) {
            batch.add(topic.end(partition) + i, null, UTF_8.encode("value"));
        }
        return topic.append(partition, batch);
    }

    @Test
    void everyTransactionalRecordHasItsOutcomeOnBothSidesOfTheLastStableOffset() {
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);
            var topic = new FakeTopic();
            Map<Long, Object> expected = new TreeMap<>();
            Map<Long, List<Long>> pending = new HashMap<>();
            int longTransactionAt = random.nextInt(300);
            for (int step = 0; step < 200; step++) {
                long producer = step == longTransactionAt ? 9 : random.nextInt(4);
                List<Long> offsets = pending.computeIfAbsent(producer, _ -> new ArrayList<>());
                if (producer == 0) {
                    expected.put(topic.end(0), "none");
                    append(topic, 0, 1);
                } else if (offsets.isEmpty() || random.nextBoolean()) {
                    expected.put(topic.end(0), "open");
                    offsets.add(topic.end(0));
                    topic.appendTransactional(producer);
                } else {
                    boolean commit = random.nextBoolean();
                    topic.endTransaction(producer, commit);
                    offsets.forEach(offset -> expected.put(offset, commit ? "committed" : "aborted"));
                    offsets.clear();
                }
            }
            Map<Long, Object> marked = new TreeMap<>();
            allPages(topic, random.nextBoolean())
                    .forEach(row ->
                            marked.put(row.offset(), Objects.toString(shown(row).transaction(), "none")));
            assertEquals(expected, marked, "seed " + seed);
        }
    }

    @Test
    void transactionWhoseMarkerIsUnreadableIsNotCalledCommitted() {
        var topic = new FakeTopic();
        topic.appendTransactional(1);
        topic.appendTransactional(2);
        topic.endTransaction(2, false);
        topic.refuseLast(0);
        assertEquals("unknown", shown(allPages(topic, false).get(1)).transaction());
    }

    @Test
    void corruptBatchIsOneRowWithItsOffsetsAndTheSearchContinues() {
        Map<String, BiConsumer<FakeTopic, ByteBuffer>> faults = Map.of(
                "refused by the leader", (topic, _) -> topic.refuseLast(0),
                "a record", (_, batch) -> batch.put(batch.limit() - 3, (byte) 0),
                "the base offset", (_, batch) -> batch.putLong(BatchFormat.BASE_OFFSET, 1L << 40),
                "the length", (_, batch) -> batch.putInt(BatchFormat.LENGTH, 1 << 24),
                "the last offset", (_, batch) -> batch.putInt(BatchFormat.LAST_OFFSET_DELTA, 1 << 24),
                "the magic", (_, batch) -> batch.put(BatchFormat.MAGIC, (byte) 3));
        faults.forEach((name, fault) -> {
            for (int after : List.of(0, 7)) {
                var topic = new FakeTopic();
                append(topic, 0, 10);
                fault.accept(topic, append(topic, 0, 300));
                if (after > 0) {
                    append(topic, 0, after);
                }
                for (boolean backward : List.of(false, true)) {
                    var rows = allPages(topic, backward);
                    assertEquals(
                            List.of("10-309"),
                            rows.stream()
                                    .filter(RecordExcerpt::isCorrupt)
                                    .map(row -> row.offset() + "-" + row.lastOffset())
                                    .toList(),
                            name);
                    assertEquals(10 + 1 + after, rows.size(), name);
                }
            }
        });
    }

    @Test
    void corruptBatchDoesNotHideBehindOtherPartitions() {
        var topic = new FakeTopic();
        append(topic, 0, 5);
        topic.refuseLast(0);
        append(topic, 1, 500);
        assertEquals(true, allPages(topic, true).getFirst().isCorrupt());
    }

    @Test
    void offsetsThatAreNotDueAreReportedInBothDirections() {
        var topic = new FakeTopic();
        append(topic, 0, 3);
        append(topic, 0, 1000);
        topic.dueEnd = 3;
        for (boolean backward : List.of(false, true)) {
            var reader = reader(topic);
            assertEquals(
                    3,
                    RecordSearch.run(reader, SearchRange.parse("0:0-1003"), backward)
                            .found()
                            .size());
            assertEquals(Map.of(0, new SearchRange(0, 3, 1003)), reader.notReturned());
        }
    }

    @Test
    void onlyAFutureDeliveryTimeMarksARecord() {
        var topic = new FakeTopic();
        var batch = new BatchBuilder();
        for (String time : List.of(String.valueOf(NOW_MS + 1), String.valueOf(NOW_MS), "soon")) {
            batch.add(0, null, null, List.of(new LogRecord.Header("delivery.time", UTF_8.encode(time))));
        }
        topic.append(0, batch);
        var rows = allPages(topic, false);
        assertEquals(NOW_MS + 1, shown(rows.get(0)).dueAt());
        assertNull(shown(rows.get(1)).dueAt());
        assertNull(shown(rows.get(2)).dueAt());
    }

    private static RecordExcerpt.Shown shown(RecordExcerpt row) {
        return (RecordExcerpt.Shown) row.content();
    }
}
