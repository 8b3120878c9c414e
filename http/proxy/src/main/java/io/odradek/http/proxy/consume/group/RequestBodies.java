package io.odradek.http.proxy.consume.group;

import com.fasterxml.jackson.databind.JsonNode;
import io.odradek.client.ClientLibrary;
import io.odradek.http.proxy.consume.support.QueryValues;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.Json;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Reads the bodies of requests to an instance. Unknown fields are ignored. */
final class RequestBodies {
    /** The topics or partitions in one request, and so in a subscription or an assignment. */
    static final int MAX_ENTRIES = 2000;

    private RequestBodies() {}

    /** An empty body counts as an empty object. */
    static JsonNode read(Exchange exchange) throws IOException {
        String text = exchange.body().text().strip();
        return text.isEmpty() || text.equals("null") ? Json.object() : Json.parseObject(text);
    }

    static Set<String> topics(JsonNode body) {
        Set<String> topics = new LinkedHashSet<>();
        array(body, "topics").forEach(name -> topics.add(topic(name)));
        return topics;
    }

    static Set<TopicPartition> partitions(JsonNode body) {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        array(body, "partitions").forEach(entry -> partitions.add(partition(entry)));
        return partitions;
    }

    /** Empty if the body has only {@code timestamps}. */
    static Map<TopicPartition, Long> positions(JsonNode body) {
        if (body.hasNonNull("timestamps") && !body.hasNonNull("offsets")) {
            return Map.of();
        }
        return targets(array(body, "offsets"), entry -> number(entry, "offset", 0, Long.MAX_VALUE));
    }

    /** In milliseconds since 1970. */
    static Map<TopicPartition, Long> timestamps(JsonNode body) {
        if (!body.hasNonNull("timestamps")) {
            return Map.of();
        }
        return targets(
                array(body, "timestamps"),
                entry -> QueryValues.parseTime(entry.path("timestamp").asText(""))
                        .orElseThrow(() ->
                                invalid("Each entry needs the field timestamp: " + QueryValues.TIME_FORMS + ".")));
    }

    private static Map<TopicPartition, Long> targets(JsonNode entries, ToLongFunction<JsonNode> target) {
        Map<TopicPartition, Long> targets = new LinkedHashMap<>();
        for (JsonNode entry : entries) {
            var _ = metadata(entry); // Only a commit stores it.
            targets.put(partition(entry), target.applyAsLong(entry));
        }
        return targets;
    }

    /** A client names the last record that it processed, and Kafka stores the next one. The highest offset wins. */
    static Map<TopicPartition, OffsetAndMetadata> commits(JsonNode body) {
        Map<TopicPartition, OffsetAndMetadata> commits = new LinkedHashMap<>();
        for (JsonNode entry : array(body, "offsets")) {
            long next = number(entry, "offset", -1, Long.MAX_VALUE - 1) + 1;
            commits.merge(
                    partition(entry),
                    new OffsetAndMetadata(next, metadata(entry)),
                    (first, second) -> second.offset() >= first.offset() ? second : first);
        }
        return commits;
    }

    static HttpError invalid(String message) {
        return new HttpError(ConsumerErrors.INVALID_BODY, message);
    }

    private static JsonNode array(JsonNode body, String field) {
        JsonNode array = body.path(field);
        if (!array.isArray()) {
            throw invalid("The request body needs the array " + field + ".");
        } else if (array.size() > MAX_ENTRIES) {
            throw invalid("The array " + field + " exceeds the limit of " + MAX_ENTRIES + " entries.");
        }
        return array;
    }

    private static String metadata(JsonNode entry) {
        if (entry.path("metadata").isContainerNode()) {
            throw invalid("The field metadata must be a string.");
        }
        return entry.path("metadata").asText("");
    }

    private static TopicPartition partition(JsonNode entry) {
        return new TopicPartition(topic(entry.path("topic")), (int) number(entry, "partition", 0, Integer.MAX_VALUE));
    }

    private static String topic(JsonNode name) {
        if (!name.isTextual()) {
            throw invalid("A topic is missing, or is not a string.");
        } else if (!ClientLibrary.isValidTopic(name.textValue())) {
            throw invalid(HttpError.quote(name.textValue())
                    + " is not a topic name, which has 1 to 249 ASCII letters, digits, '.', '_' and '-'.");
        }
        return name.textValue();
    }

    private static long number(JsonNode entry, String field, long min, long max) {
        return Optional.of(entry.path(field).asText(""))
                .flatMap(QueryValues::parse)
                .filter(value -> value >= min && value <= max)
                .orElseThrow(() -> invalid(
                        "Each entry needs the field " + field + ", an integer from " + min + " to " + max + "."));
    }
}
