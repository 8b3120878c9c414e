package io.odradek.http.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.http.console.http.RequestParams;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.LogRecord;
import io.odradek.tools.cli.Json;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class RecordSearchTest {
    private FakeTopic topic = new FakeTopic();

    private static Predicate<LogRecord> filter(String query) {
        var params = new RequestParams(query);
        return RecordSearchFilter.of(params, RecordDecoder.of("t", params));
    }

    private SearchRangeReader reader(String query, BooleanSupplier deadlinePassed) {
        var excerpts = new ExcerptFactory(RecordDecoder.of("t", new RequestParams(query)), false, 0);
        return new SearchRangeReader(topic, filter(query), excerpts, deadlinePassed);
    }

    @Test
    void pagesYieldEveryMatchingRecordOnceAndInOrderForAnyBudget() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            boolean backward = random.nextBoolean();
            int budget = 1 + random.nextInt(seed % 2 == 0 ? 3 : 100);
            topic = new FakeTopic();
            Map<Integer, List<Long>> expected = new TreeMap<>();
            Map<Integer, List<Long>> seen = new TreeMap<>();
            List<SearchRange> rest = new ArrayList<>();
            for (int p = 0; p < 3; p++) {
                var span = new SearchRange(p, random.nextInt(50), random.nextInt(1500));
                List<Long> wanted = fill(span, random);
                expected.put(p, backward ? wanted.reversed() : wanted);
                seen.put(p, new ArrayList<>());
                rest.add(span);
            }
            for (int pages = 0; !rest.isEmpty(); pages++) {
                assertTrue(pages < 1000, "no end with seed " + seed);
                var reader = reader("key=k0", () -> random.nextInt(budget) == 0);
                var result = RecordSearch.run(reader, SearchRange.parse(SearchRange.write(rest)), backward);
                assertTrue(result.found().size() <= RecordSearch.PAGE);
                result.found()
                        .forEach(e -> requireNonNull(seen.get(e.partition())).add(e.offset()));
                rest = result.remaining();
            }
            assertEquals(expected, seen, "seed " + seed);
        }
    }

    /** Builds a log with gaps, control batches and out-of-order timestamps. Returns the offsets of k0 in the span. */
    private List<Long> fill(SearchRange span, Random random) {
        List<Long> wanted = new ArrayList<>();
        int keys = 1 + random.nextInt(12);
        for (long offset = 0; offset < 1200; offset += random.nextInt(5) == 0 ? random.nextInt(200) : 0) {
            boolean control = random.nextInt(8) == 0;
            var batch = new BatchBuilder().baseOffset(offset);
            for (int i = random.nextInt(120); i >= 0; i--, offset++) {
                int key = random.nextInt(keys);
                batch.add(offset + random.nextInt(100), UTF_8.encode("k" + key), null);
                if (key == 0 && !control && offset >= span.from() && offset < span.to()) {
                    wanted.add(offset);
                }
            }
            topic.append(span.partition(), control ? batch.control() : batch);
        }
        return wanted;
    }

    @Test
    void theNewestOfAllPartitionsComeFirst() {
        for (int time = 0; time < 200; time++) {
            topic.append(time % 2, new BatchBuilder().baseOffset(time / 2).add(time, null, null));
        }
        var result = RecordSearch.run(reader("", () -> false), SearchRange.parse("0:0-100,1:0-100"), true);
        assertEquals(
                LongStream.range(150, 200).boxed().toList().reversed(),
                result.found().stream().map(RecordExcerpt::timestamp).toList());
        assertEquals("0:0-75,1:0-75", SearchRange.write(result.remaining()));
    }

    @Test
    void batchThatDecompressesTooLargeIsReportedAndSkipped() {
        topic.append(
                0,
                new BatchBuilder()
                        .compression(Compression.GZIP)
                        .add(1, null, ByteBuffer.allocate(SearchRangeReader.MAX_DECOMPRESSED_BYTES)));
        topic.append(0, new BatchBuilder().baseOffset(1).add(2, null, ByteBuffer.allocate(100_000)));
        var found = RecordSearch.run(reader("", () -> false), SearchRange.parse("0:0-2"), false)
                .found();
        assertEquals(
                List.of(true, false),
                found.stream()
                        .map(e -> e.content() instanceof RecordExcerpt.Unread)
                        .toList());
        assertTrue(Json.write(found.getLast().json()).length() < 2 * ExcerptFactory.LISTED_BYTES);
    }

    @Test
    void textIsFoundWhereverItLiesInALargeValue() {
        for (int at = 65_525; at < 65_540; at++) {
            var record = new LogRecord(0, 0, null, UTF_8.encode("x".repeat(at) + "Žižkov"), List.of());
            assertTrue(filter("contains=Žižkov").test(record));
            assertFalse(filter("contains=Žižkova").test(record));
        }
    }
}
