package io.odradek.http.console.messages;

import static io.odradek.tools.cli.Json.object;

import io.odradek.common.schemas.client.SchemaPart;
import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.OffsetLookup;
import io.odradek.http.console.client.RegistryConnector;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.RequestParams;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.LogRecord;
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

/**
 * The web console's message browser. Thread-safe: one request reads at a time, so at most one decompressed batch is on
 * the heap.
 */
public final class MessageBrowser {
    private static final long TIME_BUDGET_NANOS = TimeUnit.SECONDS.toNanos(1);

    private enum From {
        NEWEST,
        OLDEST,
        OFFSET,
        TIME
    }

    private final Semaphore readPermit = new Semaphore(1, true);
    private final @Nullable RegistryConnector registry;

    /** @param registry null if the console has no schema registry */
    public MessageBrowser(@Nullable RegistryConnector registry) {
        this.registry = registry;
    }

    /**
     * Returns one page of records. Sending its {@code rest} as {@code spans} yields the next page; sending its
     * {@code tail} yields the records written since.
     */
    public Object search(UserContext context, RequestParams params) throws InterruptedException {
        return withReadPermit(context, params, log -> page(log, params, decoder(context, log, params)));
    }

    /** Returns one record, with its headers. */
    public Object open(UserContext context, RequestParams params) throws InterruptedException {
        long offset = params.number("offset", 0, Long.MAX_VALUE);
        var span = new SearchRange(params.index("partition"), offset, offset + 1);
        return withReadPermit(context, params, log -> {
            var excerpts = new ExcerptFactory(decoder(context, log, params), true, System.currentTimeMillis());
            var reader = new SearchRangeReader(log, _ -> true, excerpts, () -> false);
            return RecordSearch.run(reader, List.of(span), false).found().stream()
                    .findFirst()
                    .orElseThrow(() -> ConsoleErrors.noRecord(offset))
                    .json();
        });
    }

    public Object produce(UserContext context, RequestParams params) {
        byte[] key = registry != null && SchemaInput.isChosen(SchemaPart.KEY, params)
                ? SchemaInput.encode(registry, context, SchemaPart.KEY, params)
                : RecordSearchFilter.key(params);
        byte[] value = registry != null && SchemaInput.isChosen(SchemaPart.VALUE, params)
                ? SchemaInput.encode(registry, context, SchemaPart.VALUE, params)
                : PayloadFormat.of(params, "valueAs").encode("value", params.exact("value"));
        PayloadFormat headerFormat = PayloadFormat.of(params, "headerAs");
        var headers = params.pairs("headers").stream()
                .map(h -> new LogRecord.Header(
                        h.getKey(), wrap(headerFormat.encode("header %.40s".formatted(h.getKey()), h.getValue()))))
                .toList();
        ByteBuffer batch = new BatchBuilder()
                .add(System.currentTimeMillis(), wrap(key), wrap(value), headers)
                .build();
        return withLog(context, params, log -> {
            int partition = params.has("partition")
                    ? params.index("partition")
                    : key != null
                            ? log.partitionOf(key)
                            : ThreadLocalRandom.current()
                                    .nextInt(log.topic().partitions().size());
            return object("partition", partition, "offset", log.append(partition, batch));
        });
    }

    private RecordDecoder decoder(UserContext context, ConsoleTopicClient log, RequestParams params) {
        String topic = log.topic().name();
        RegistryConnector connector = registry;
        return RecordDecoder.of(
                topic,
                params,
                connector == null
                        ? null
                        : new SchemaDecoder(topic, () -> context.schemas(connector), System::nanoTime));
    }

    private static Object page(ConsoleTopicClient log, RequestParams params, RecordDecoder decoder) {
        var fields = new RecordFields(params, decoder);
        From from = params.has("from") ? params.choice("from", From.class) : From.NEWEST;
        List<SearchRange> requested =
                params.has("spans") ? SearchRange.parse(params.text("spans")) : firstSpans(log, params, from);
        var partitions = requested.stream()
                .map(span -> log.topic().partition(span.partition()))
                .toList();
        var ends = OffsetLookup.ends(log.kafka(), partitions);
        var starts = from == From.TIME && !params.has("spans")
                ? OffsetLookup.at(log.kafka(), partitions, params.number("time", 0, Long.MAX_VALUE))
                : OffsetLookup.starts(log.kafka(), partitions);
        List<SearchRange> spans = new ArrayList<>();
        List<SearchRange> tail = new ArrayList<>();
        List<Integer> unreachable = new ArrayList<>();
        for (SearchRange span : requested) {
            TopicPartition id = log.topic().partition(span.partition()).id();
            Long start = starts.get(id);
            Long end = ends.get(id);
            if (start == null || end == null) {
                unreachable.add(span.partition());
                tail.add(span);
            } else {
                spans.add(span.within(start < 0 ? end : start, end));
                tail.add(new SearchRange(span.partition(), end, SearchRange.OPEN));
            }
        }
        long startNanos = System.nanoTime();
        var reader = new SearchRangeReader(
                log,
                RecordSearchFilter.of(params, decoder).and(fields::matches),
                new ExcerptFactory(decoder, false, System.currentTimeMillis(), fields::cells),
                () -> System.nanoTime() - startNanos > TIME_BUDGET_NANOS);
        var result = RecordSearch.run(reader, spans, from == From.NEWEST);
        // A live tail resumes at the records that are not due yet.
        tail.replaceAll(span -> span.union(reader.notReturned().getOrDefault(span.partition(), span)));
        var page = object(
                "rows",
                result.found().stream().map(RecordExcerpt::json).toList(),
                "columns",
                fields.titles(),
                "rest",
                SearchRange.write(result.remaining()),
                "tail",
                SearchRange.write(tail),
                "scanned",
                reader.records(),
                "unreachable",
                unreachable,
                "withheld",
                WithheldRecords.describe(log, reader.notReturned().values(), System.currentTimeMillis()));
        if (decoder.schemas() != null) {
            decoder.schemas().registryFailure().ifPresent(reason -> page.put("undecoded", reason));
        }
        fields.problem().ifPresent(reason -> page.put("withoutFields", reason));
        return page;
    }

    /** The key's likely partition is searched first; the others follow, because clients use different partitioners. */
    private static List<SearchRange> firstSpans(ConsoleTopicClient log, RequestParams params, From from) {
        long offset = from == From.OFFSET ? params.number("offset", 0, Long.MAX_VALUE) : 0;
        if (params.has("partition")) {
            return List.of(new SearchRange(params.index("partition"), offset, SearchRange.OPEN));
        }
        byte[] key = RecordSearchFilter.key(params);
        int first = key == null ? 0 : log.partitionOf(key);
        int count = log.topic().partitions().size();
        return IntStream.range(0, count)
                .mapToObj(i -> new SearchRange((first + i) % count, offset, SearchRange.OPEN))
                .toList();
    }

    private Object withReadPermit(UserContext context, RequestParams params, Function<ConsoleTopicClient, Object> work)
            throws InterruptedException {
        if (!readPermit.tryAcquire(UserContext.TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
            throw ConsoleErrors.busy();
        }
        try {
            return withLog(context, params, work);
        } finally {
            readPermit.release();
        }
    }

    private static Object withLog(
            UserContext context, RequestParams params, Function<ConsoleTopicClient, Object> work) {
        return context.clientPool()
                .use(link -> work.apply(new ConsoleTopicClient(link, ClusterLayout.topic(link, params.name("topic")))));
    }

    private static @Nullable ByteBuffer wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }
}
