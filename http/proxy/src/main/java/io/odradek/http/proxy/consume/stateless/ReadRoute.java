package io.odradek.http.proxy.consume.stateless;

import io.odradek.common.http.Operation;
import io.odradek.http.proxy.client.KafkaErrors;
import io.odradek.http.proxy.codec.EmbeddedFormat;
import io.odradek.http.proxy.consume.support.JsonOutput;
import io.odradek.http.proxy.consume.support.PageBudget;
import io.odradek.http.proxy.consume.support.QueryValues;
import io.odradek.http.proxy.consume.support.Readers;
import io.odradek.http.proxy.consume.support.RecordRenderer;
import io.odradek.http.proxy.consume.support.Slots;
import io.odradek.http.proxy.fetch.Fetcher;
import io.odradek.http.proxy.shared.ProxyRoute;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Reads a page of one partition, without a consumer group. */
public final class ReadRoute {
    private static final long DEFAULT_COUNT = 100;
    private static final long DEFAULT_MAX_BYTES = 1 << 20;
    private static final long MAX_TIMEOUT_MS = 30_000;
    private static final List<String> TYPES = Stream.concat(
                    Stream.of("application/json", ProxyRoute.V2),
                    Arrays.stream(EmbeddedFormat.values()).map(EmbeddedFormat::mediaType))
            .toList();

    private final Readers readers;
    private final Slots slots;

    public ReadRoute(Readers readers, int maxReads) {
        this.readers = readers;
        slots = new Slots("reads in progress", maxReads);
    }

    public Route route() {
        return ProxyRoute.v2(
                        "readPartition",
                        "GET /topics/{topic}/partitions/{partition}/records",
                        ProxyRoute.onTopic(Operation.READ))
                .query(
                        "offset",
                        "timestamp",
                        "format",
                        "key_format",
                        "isolation_level",
                        "count",
                        "max_bytes",
                        "timeout")
                .produces(TYPES)
                .to(this::read);
    }

    private Reply read(Exchange exchange) {
        TopicPartition partition = new TopicPartition(exchange.path("topic"), ProxyRoute.partition(exchange));
        ReadOptions options = ReadOptions.of(exchange, new StartPosition.Earliest());
        PageBudget budget = new PageBudget(
                QueryValues.number(exchange, "count", 1, Long.MAX_VALUE).orElse(DEFAULT_COUNT),
                QueryValues.number(exchange, "max_bytes", 1, PageBudget.MAX_BYTES)
                        .orElse(DEFAULT_MAX_BYTES));
        Duration timeout = Duration.ofMillis(
                QueryValues.number(exchange, "timeout", 0, MAX_TIMEOUT_MS).orElse(0L));
        RecordRenderer renderer = readers.renderer(exchange, options.keyFormat(), options.valueFormat());
        return new Reply(200, out -> {
            try (var _ = slots.acquire(exchange.caller().principal());
                    Fetcher fetcher = readers.fetcher(exchange.caller(), options.isolation())) {
                new PartitionRead(exchange, fetcher, partition, renderer, budget, new JsonOutput(out))
                        .run(options.start(), timeout);
            } catch (KafkaException e) {
                throw KafkaErrors.toHttp(e);
            }
        });
    }
}
