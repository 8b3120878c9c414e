package io.odradek.http.proxy.consume.stateless;

import io.odradek.common.http.Operation;
import io.odradek.http.proxy.client.KafkaErrors;
import io.odradek.http.proxy.consume.support.Readers;
import io.odradek.http.proxy.consume.support.RecordRenderer;
import io.odradek.http.proxy.consume.support.Slots;
import io.odradek.http.proxy.fetch.Fetcher;
import io.odradek.http.proxy.fetch.TopicLayout;
import io.odradek.http.proxy.shared.ProxyRoute;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Streams a topic or a partition as server-sent events. */
public final class TailRoutes {
    private final Readers readers;
    private final Slots slots;

    public TailRoutes(Readers readers, int maxTails) {
        this.readers = readers;
        slots = new Slots("open tails", maxTails);
    }

    public List<Route> routes() {
        return List.of(
                route("tailTopic", "GET /topics/{topic}/tail"),
                route("tailPartition", "GET /topics/{topic}/partitions/{partition}/tail"));
    }

    private Route route(String name, String endpoint) {
        return ProxyRoute.v2(name, endpoint, ProxyRoute.onTopic(Operation.READ))
                .query("offset", "timestamp", "format", "key_format", "isolation_level", "last_event_id")
                .produces(List.of("text/event-stream"))
                .streaming()
                .to(this::tail);
    }

    private Reply tail(Exchange exchange) {
        String topic = exchange.path("topic");
        Optional<Integer> partition = exchange.optionalPath("partition").map(_ -> ProxyRoute.partition(exchange));
        ReadOptions options = ReadOptions.of(exchange, new StartPosition.Latest());
        if (partition.isEmpty() && options.start() instanceof StartPosition.AtOffset) {
            throw new HttpError(
                    400, "An offset belongs to one partition; for a topic, use earliest, latest or a timestamp.");
        }
        // A browser reconnects with the same URL, so the header overrides the query.
        Optional<TailPosition> resumed = exchange.header("Last-Event-ID")
                .filter(id -> !id.isBlank())
                .or(() -> exchange.query().text("last_event_id"))
                .map(TailPosition::parse);
        RecordRenderer renderer = readers.renderer(exchange, options.keyFormat(), options.valueFormat());
        return new Reply(200, out -> {
            try (var _ = slots.acquire(exchange.caller().principal());
                    Fetcher fetcher = readers.fetcher(exchange.caller(), options.isolation())) {
                TopicLayout layout = TopicChecks.requireTopic(fetcher, topic);
                partition.ifPresent(each -> TopicChecks.requirePartition(layout, new TopicPartition(topic, each)));
                int scope = partition.orElse(TailPosition.ALL_PARTITIONS);
                TailPosition position = resumed.isPresent()
                        ? requireMatch(resumed.get(), layout, scope)
                        : start(fetcher, topic, layout, scope, options.start());
                new Tail(exchange, fetcher, topic, position, renderer, new TailEvents(out)).run();
            } catch (KafkaException e) {
                throw KafkaErrors.toHttp(e);
            }
        });
    }

    private static TailPosition requireMatch(TailPosition position, TopicLayout layout, int scope) {
        if (!position.topicId().equals(layout.id())) {
            throw new HttpError(
                    TopicChecks.TOPIC_REPLACED,
                    "Last-Event-ID belongs to another topic, or to a deleted topic of the same name.");
        } else if (position.partition() != scope) {
            throw new HttpError(
                    400,
                    "Last-Event-ID belongs to the tail of "
                            + (position.partition() == TailPosition.ALL_PARTITIONS
                                    ? "the whole topic."
                                    : "partition " + position.partition() + "."));
        }
        return position;
    }

    private static TailPosition start(Fetcher fetcher, String topic, TopicLayout layout, int scope, StartPosition start)
            throws InterruptedException {
        List<Integer> partitions = scope == TailPosition.ALL_PARTITIONS
                ? IntStream.range(0, Tail.requireFewPartitions(layout)).boxed().toList()
                : List.of(scope);
        TailPosition position = new TailPosition(layout.id(), scope);
        new TreeMap<>(start.resolve(fetcher, topic, partitions)).values().forEach(position::add);
        return position;
    }
}
