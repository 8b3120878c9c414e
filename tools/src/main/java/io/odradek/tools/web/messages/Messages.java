package io.odradek.tools.web.messages;

import static io.odradek.tools.cli.Json.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.LogRecord;
import io.odradek.tools.web.client.Layout;
import io.odradek.tools.web.client.Offsets;
import io.odradek.tools.web.client.Visit;
import io.odradek.tools.web.http.Params;
import io.odradek.tools.web.http.Refusal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The message browser. Thread-safe: one request reads at a time, so one batch at most lies unpacked in the heap. */
public final class Messages {
    private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private enum From {
        NEWEST,
        OLDEST,
        OFFSET,
        TIME
    }

    private final Semaphore turn = new Semaphore(1, true);

    /** A page. Its {@code rest}, sent as {@code spans}, yields the next one; its {@code tail}, what has been written since. */
    public Object search(Visit visit, Params params) throws InterruptedException {
        return inTurn(visit, params, log -> page(log, params));
    }

    /** One record, with its headers. */
    public Object open(Visit visit, Params params) throws InterruptedException {
        long offset = params.number("offset", 0, Long.MAX_VALUE);
        var span = new Span(params.index("partition"), offset, offset + 1);
        return inTurn(
                visit,
                params,
                log ->
                        Search.run(new SpanReader(log, _ -> true, true, () -> false), List.of(span), false)
                                .found()
                                .stream()
                                .findFirst()
                                .orElseThrow(() -> new Refusal(
                                        404, "There is no record at offset %d: search again.".formatted(offset)))
                                .json());
    }

    public static Object produce(Visit visit, Params params) {
        byte[] key = key(params);
        byte[] value = Encoding.bytes(params, "value");
        var headers = params.pairs("headers").stream()
                .map(h -> new LogRecord.Header(h.getKey(), UTF_8.encode(h.getValue())))
                .toList();
        ByteBuffer batch = new BatchBuilder()
                .add(System.currentTimeMillis(), wrap(key), wrap(value), headers)
                .build();
        return withLog(visit, params, log -> {
            int partition = params.has("partition")
                    ? params.index("partition")
                    : key != null
                            ? log.partitionOf(key)
                            : ThreadLocalRandom.current()
                                    .nextInt(log.topic().partitions().size());
            return object("partition", partition, "offset", log.append(partition, batch));
        });
    }

    private static Object page(TopicLog log, Params params) {
        From from = params.has("from") ? params.choice("from", From.class) : From.NEWEST;
        List<Span> asked = params.has("spans") ? Span.parse(params.text("spans")) : firstSpans(log, params, from);
        var partitions = asked.stream()
                .map(span -> log.topic().partition(span.partition()))
                .toList();
        var ends = Offsets.ends(log.link(), partitions);
        var starts = from == From.TIME && !params.has("spans")
                ? Offsets.at(log.link(), partitions, params.number("time", 0, Long.MAX_VALUE))
                : Offsets.starts(log.link(), partitions);
        List<Span> spans = new ArrayList<>();
        List<Span> tail = new ArrayList<>();
        List<Integer> unreachable = new ArrayList<>();
        for (Span span : asked) {
            TopicPartition id = log.topic().partition(span.partition()).id();
            Long start = starts.get(id);
            Long end = ends.get(id);
            if (start == null || end == null) {
                unreachable.add(span.partition());
                tail.add(span);
            } else {
                spans.add(span.within(start < 0 ? end : start, end));
                tail.add(new Span(span.partition(), end, Span.OPEN));
            }
        }
        long began = System.nanoTime();
        var reader = new SpanReader(
                log,
                new Wanted(key(params), params.exact("contains")),
                false,
                () -> System.nanoTime() - began > TURN_NANOS);
        var result = Search.run(reader, spans, from == From.NEWEST);
        return object(
                "rows",
                result.found().stream().map(Excerpt::json).toList(),
                "rest",
                Span.write(result.rest()),
                "tail",
                Span.write(tail),
                "scanned",
                reader.records(),
                "unreachable",
                unreachable);
    }

    /** A key's likely partition comes first; the others follow, for clients hash in different ways. */
    private static List<Span> firstSpans(TopicLog log, Params params, From from) {
        long offset = from == From.OFFSET ? params.number("offset", 0, Long.MAX_VALUE) : 0;
        if (params.has("partition")) {
            return List.of(new Span(params.index("partition"), offset, Span.OPEN));
        }
        byte[] key = key(params);
        int first = key == null ? 0 : log.partitionOf(key);
        int count = log.topic().partitions().size();
        return IntStream.range(0, count)
                .mapToObj(i -> new Span((first + i) % count, offset, Span.OPEN))
                .toList();
    }

    private Object inTurn(Visit visit, Params params, Function<TopicLog, Object> work) throws InterruptedException {
        if (!turn.tryAcquire(Visit.TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
            throw Refusal.busy();
        }
        try {
            return withLog(visit, params, work);
        } finally {
            turn.release();
        }
    }

    private static Object withLog(Visit visit, Params params, Function<TopicLog, Object> work) {
        return visit.links().use(link -> work.apply(new TopicLog(link, Layout.topic(link, params.name("topic")))));
    }

    private static byte @Nullable [] key(Params params) {
        return params.exact("key").isEmpty() ? null : Encoding.bytes(params, "key");
    }

    private static @Nullable ByteBuffer wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }
}
