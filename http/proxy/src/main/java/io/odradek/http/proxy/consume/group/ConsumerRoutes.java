package io.odradek.http.proxy.consume.group;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.odradek.client.ClientLibrary;
import io.odradek.common.http.Operation;
import io.odradek.common.http.ResourceType;
import io.odradek.http.proxy.client.KafkaErrors;
import io.odradek.http.proxy.codec.EmbeddedFormat;
import io.odradek.http.proxy.consume.support.PageBudget;
import io.odradek.http.proxy.consume.support.QueryValues;
import io.odradek.http.proxy.consume.support.Readers;
import io.odradek.http.proxy.consume.support.RecordRenderer;
import io.odradek.http.proxy.shared.ProxyContext;
import io.odradek.http.proxy.shared.ProxyRoute;
import io.odradek.http.server.Access;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.Json;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** {@code /consumers}. Every route needs READ on the group, and on each topic that it names or reads. */
public final class ConsumerRoutes {
    private static final String INSTANCE = " /consumers/{group}/instances/{instance}";
    private static final Access READ_GROUP = new Access.Required(
            Operation.READ, exchange -> new Access.Resource(ResourceType.GROUP, exchange.path("group")));

    /** Clients send their format's type with every request. A type without a format stands for the instance's. */
    private static final List<String> TYPES = Stream.concat(
                    ProxyRoute.V2_TYPES.stream(),
                    Arrays.stream(EmbeddedFormat.values()).map(EmbeddedFormat::mediaType))
            .toList();

    private static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private interface Action {
        Reply run(Exchange exchange, ConsumerSession session, JsonNode body) throws InterruptedException;
    }

    private final ProxyContext context;
    private final Readers readers;
    private final ConsumerInstances instances;

    public ConsumerRoutes(ProxyContext context, Readers readers, ConsumerInstances instances) {
        this.context = context;
        this.readers = readers;
        this.instances = instances;
    }

    public List<Route> routes() {
        return List.of(
                route("createConsumer", "POST /consumers/{group}")
                        .consumes(TYPES)
                        .to(ProxyRoute.mappingErrors(this::create)),
                route("deleteConsumer", "DELETE" + INSTANCE).to(this::delete),
                route("pollRecords", "GET" + INSTANCE + "/records")
                        .query("timeout", "max_bytes")
                        .streaming()
                        .to(this::records),
                withBody("subscribe", "POST" + INSTANCE + "/subscription", ConsumerRoutes::subscribe),
                withoutBody("getSubscription", "GET" + INSTANCE + "/subscription", ConsumerRoutes::subscription),
                withoutBody("unsubscribe", "DELETE" + INSTANCE + "/subscription", ConsumerRoutes::unsubscribe),
                withBody("assignPartitions", "POST" + INSTANCE + "/assignments", ConsumerRoutes::assign),
                withoutBody("getAssignment", "GET" + INSTANCE + "/assignments", ConsumerRoutes::assignment),
                route("commitOffsets", "POST" + INSTANCE + "/offsets")
                        .query("async")
                        .consumes(TYPES)
                        .to(inTurn(ConsumerRoutes::commit)),
                withBody("getCommittedOffsets", "GET" + INSTANCE + "/offsets", ConsumerRoutes::committed),
                withBody("seek", "POST" + INSTANCE + "/positions", ConsumerRoutes::seek),
                withBody(
                        "seekToBeginning",
                        "POST" + INSTANCE + "/positions/beginning",
                        seekToEdge(ClientLibrary.EARLIEST)),
                withBody("seekToEnd", "POST" + INSTANCE + "/positions/end", seekToEdge(ClientLibrary.LATEST)));
    }

    private static Route.Builder route(String name, String endpoint) {
        return ProxyRoute.v2(name, endpoint, READ_GROUP).produces(TYPES);
    }

    private Route withBody(String name, String endpoint, Action action) {
        return route(name, endpoint).consumes(TYPES).to(inTurn(action));
    }

    private Route withoutBody(String name, String endpoint, Action action) {
        return route(name, endpoint).to(inTurn(action));
    }

    private Route.Handler inTurn(Action action) {
        return ProxyRoute.mappingErrors(exchange -> {
            ConsumerInstance instance = instances.find(exchange);
            JsonNode body = RequestBodies.read(exchange);
            try (ConsumerInstance.Turn turn = instance.takeTurn()) {
                return action.run(exchange, turn.session(), body);
            }
        });
    }

    private Reply create(Exchange exchange) throws IOException {
        String group = exchange.path("group");
        if (group.contains("${")
                || group.isBlank()
                || group.chars().anyMatch(Character::isISOControl)
                || !group.equals(group.trim())
                || group.length() > InstanceOptions.MAX_NAME_CHARS) {
            // Kafka's client would trim the id or expand a config provider's variable, and so join a group for which
            // the caller was not authorized. It also writes the id to the log.
            throw new HttpError(
                    ConsumerErrors.INVALID_CONFIG,
                    "A group id has at most " + InstanceOptions.MAX_NAME_CHARS
                            + " characters, no control characters, no white space at its ends, and no '${'.");
        }
        InstanceOptions options = InstanceOptions.parse(RequestBodies.read(exchange));
        String nodeUrl = nodeUrl(exchange);
        ConsumerInstance.Key key = instances.create(exchange, options).key();
        return Reply.json(Json.object().put("instance_id", key.name()).put("base_uri", InstanceUris.of(nodeUrl, key)));
    }

    private String nodeUrl(Exchange exchange) {
        if (!context.settings().advertisedUrl().isEmpty()) {
            return context.settings().advertisedUrl();
        }
        String servers = readers.identity(exchange.caller())
                .settings()
                .getOrDefault(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "");
        String brokerHost = servers.contains(",") ? null : ClientLibrary.hostOf(servers);
        return InstanceUris.nodeUrl(exchange.origin(), brokerHost == null ? "" : brokerHost, exchange.localAddress());
    }

    private Reply delete(Exchange exchange) throws InterruptedException {
        ConsumerInstance instance = instances.find(exchange);
        instance.requestStop();
        instance.awaitClosed(GroupMember.TIMEOUT);
        return Reply.noContent();
    }

    private Reply records(Exchange exchange) throws IOException {
        if (exchange.header("Sec-Fetch-Site")
                        .filter(site -> site.endsWith("-site"))
                        .isPresent()
                && exchange.header("Origin").isEmpty()) {
            throw new HttpError(403, "A link on a web page must not consume records.");
        }
        ConsumerInstance instance = instances.find(exchange);
        EmbeddedFormat format = instance.options().format();
        if (EmbeddedFormat.ofMediaType(exchange.responseType()).orElse(format) != format) {
            throw new HttpError(
                    ConsumerErrors.FORMAT_MISMATCH,
                    "The Accept header names another format than the consumer instance has; use " + format.mediaType()
                            + ".");
        }
        // Confluent's clients send -1 for the default.
        Optional<Long> timeoutMs =
                QueryValues.number(exchange, "timeout", -1, Long.MAX_VALUE).filter(value -> value >= 0);
        long maxBytes = QueryValues.number(exchange, "max_bytes", -1, Long.MAX_VALUE)
                .filter(value -> value > 0)
                .orElse(PageBudget.MAX_BYTES);
        // An unread body would hide that the client has hung up.
        var _ = exchange.body().bytes();
        RecordRenderer renderer = readers.renderer(exchange, format, format);
        return new Reply(200, out -> {
            if (!instance.polls().tryAcquire()) {
                throw new HttpError(ConsumerErrors.ILLEGAL_STATE, "The consumer instance is already being polled.");
            }
            try {
                new RecordsPoll(exchange, instance, renderer, maxBytes, out).run(timeoutMs);
            } catch (KafkaException e) {
                throw KafkaErrors.toHttp(e);
            } finally {
                instance.polls().release();
            }
        });
    }

    private static Reply subscribe(Exchange exchange, ConsumerSession session, JsonNode body) {
        if (body.hasNonNull("topic_pattern") && body.hasNonNull("topics")) {
            throw new HttpError(ConsumerErrors.ILLEGAL_STATE, "Give topics or topic_pattern, not both.");
        } else if (body.hasNonNull("topic_pattern")) {
            String regex = body.path("topic_pattern").textValue();
            if (regex == null || regex.isEmpty()) {
                throw RequestBodies.invalid("The field topic_pattern must be a regular expression.");
            }
            session.subscribe(new TopicPattern(regex), exchange::isVisible);
        } else {
            Set<String> topics = RequestBodies.topics(body);
            topics.forEach(topic -> exchange.require(ConsumerSession.readTopic(topic)));
            session.subscribe(topics);
        }
        return Reply.noContent();
    }

    private static Reply subscription(Exchange exchange, ConsumerSession session, JsonNode body) {
        session.refreshPattern(exchange::isVisible);
        ObjectNode json = Json.object();
        session.member().subscription().stream().sorted().forEach(json.putArray("topics")::add);
        return Reply.json(json);
    }

    private static Reply unsubscribe(Exchange exchange, ConsumerSession session, JsonNode body) {
        session.unsubscribe();
        return Reply.noContent();
    }

    private static Reply assign(Exchange exchange, ConsumerSession session, JsonNode body) {
        Set<TopicPartition> partitions = RequestBodies.partitions(body);
        requireRead(exchange, partitions);
        session.assign(partitions);
        return Reply.noContent();
    }

    private static Reply assignment(Exchange exchange, ConsumerSession session, JsonNode body) {
        ObjectNode json = Json.object();
        ArrayNode partitions = json.putArray("partitions");
        session.member().assignment().stream().sorted(ORDER).forEach(each -> add(partitions, each));
        return Reply.json(json);
    }

    /** Only a body without any field commits the positions, so that a misspelt field cannot commit too much. */
    private static Reply commit(Exchange exchange, ConsumerSession session, JsonNode body) {
        var _ = exchange.query().flag("async"); // It permits an answer before the commit, but does not demand one.
        session.refreshPattern(exchange::isVisible);
        Map<TopicPartition, OffsetAndMetadata> offsets =
                body.isEmpty() || body.path("offsets").isNull()
                        ? session.member().positions()
                        : RequestBodies.commits(body);
        requireRead(exchange, offsets.keySet());
        session.commit(offsets);
        ArrayNode json = Json.array();
        offsets.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(ORDER))
                .forEach(each -> add(json, each.getKey())
                        .put("consumed", each.getValue().offset() - 1)
                        .put("committed", each.getValue().offset()));
        return Reply.json(json);
    }

    private static Reply committed(Exchange exchange, ConsumerSession session, JsonNode body) {
        Set<TopicPartition> partitions = RequestBodies.partitions(body);
        requireRead(exchange, partitions);
        Map<TopicPartition, OffsetAndMetadata> committed = session.member().committed(partitions);
        ObjectNode json = Json.object();
        ArrayNode offsets = json.putArray("offsets");
        for (TopicPartition partition : partitions) {
            OffsetAndMetadata offset = committed.get(partition);
            if (offset != null) {
                add(offsets, partition).put("offset", offset.offset()).put("metadata", offset.metadata());
            }
        }
        return Reply.json(json);
    }

    private static Reply seek(Exchange exchange, ConsumerSession session, JsonNode body) throws InterruptedException {
        Map<TopicPartition, Long> positions = RequestBodies.positions(body);
        Map<TopicPartition, Long> timestamps = RequestBodies.timestamps(body);
        requireRead(exchange, positions.keySet());
        requireRead(exchange, timestamps.keySet());
        session.seek(positions, timestamps);
        return Reply.noContent();
    }

    private static Action seekToEdge(long timestamp) {
        return (exchange, session, body) -> {
            Set<TopicPartition> partitions = RequestBodies.partitions(body);
            requireRead(exchange, partitions.isEmpty() ? session.member().assignment() : partitions);
            session.seekToEdge(partitions, timestamp);
            return Reply.noContent();
        };
    }

    private static void requireRead(Exchange exchange, Collection<TopicPartition> partitions) {
        ConsumerSession.topicsOf(partitions).forEach(topic -> exchange.require(ConsumerSession.readTopic(topic)));
    }

    private static ObjectNode add(ArrayNode array, TopicPartition partition) {
        return array.addObject().put("topic", partition.topic()).put("partition", partition.partition());
    }
}
