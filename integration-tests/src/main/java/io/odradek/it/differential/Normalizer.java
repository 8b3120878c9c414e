package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Replaces the ids, times and ports that one server chose by aliases that are equal for both servers. */
final class Normalizer {
    private static final Pattern GENERATED_MEMBER_ID = Pattern.compile(".*[\\w-]{22}");

    private final String prefix;
    private final int port;
    private final Map<Uuid, String> topicIds = new HashMap<>(Map.of(Uuid.ZERO_UUID, "no id"));
    private final Map<Long, String> producerIds = new HashMap<>();
    private final Map<String, String> memberIds = new HashMap<>();

    Normalizer(String prefix, int port) {
        this.prefix = prefix;
        this.port = port;
    }

    void learnTopic(Uuid id, String name) {
        topicIds.putIfAbsent(id, name.replace(prefix, "") + "#" + topicIds.size());
    }

    Struct normalize(Struct message) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        message.fields().forEach((name, value) -> fields.put(name, value == null ? null : normalize(name, value)));
        return new Struct(fields);
    }

    private Object normalize(String name, Object value) {
        return switch (value) {
            case Struct struct -> normalize(struct);
            case List<?> list
            when name.equals("responses") ->
                mergeTopics(list).stream().map(this::normalize).toList();
            case List<?> list
            when name.equals("acquiredRecords") ->
                list.stream().flatMap(range -> offsets((Struct) range)).toList();
            case List<?> list ->
                list.stream()
                        .filter(it -> !isOfOtherSequence(it))
                        .map(it -> normalize(name, it))
                        .toList();
            case Uuid id -> topicIds.getOrDefault(id, "unknown id");
            case Long id
            when id > 0 && (name.equals("producerId") || name.endsWith("ProducerId")) ->
                alias(producerIds, id, "producer#");
            case Long time when time >= Batches.START_MS && time <= System.currentTimeMillis() -> "server time";
            case Integer number when name.equals("port") && number == port -> "server port";
            case String _ when name.equals("clusterId") -> "cluster id";
            case String id
            when (name.equals("memberId") || name.equals("leader"))
                    && GENERATED_MEMBER_ID.matcher(id).matches() -> alias(memberIds, id, "member#");
            case String text -> text.replace(prefix, "");
            case byte[] bytes
            when bytes.length > 0 && (name.equals("assignment") || name.equals("memberAssignment")) ->
                normalize(EmbeddedProtocol.readAssignment(bytes));
            case byte[] bytes
            when bytes.length > 0 && name.equals("metadata") ->
                normalize(struct("topics", EmbeddedProtocol.subscribedTopics(bytes), "bytes", bytes));
            case byte[] bytes -> HexFormat.of().formatHex(bytes);
            default -> value;
        };
    }

    /** A fetch response may list a topic several times, each time with some of its partitions. */
    private static Collection<Struct> mergeTopics(List<?> topics) {
        Map<Object, Struct> merged = new LinkedHashMap<>();
        for (Object element : topics) {
            Struct topic = (Struct) element;
            merged.merge(
                    topic.get("topic") == null ? merged.size() : topic.with("partitions", null),
                    topic,
                    (a, b) -> a.with(
                            "partitions",
                            Stream.concat(a.all("partitions").stream(), b.all("partitions").stream())
                                    .toList()));
        }
        return merged.values();
    }

    /** Adjacent ranges may be sent apart or as one. */
    private static Stream<Struct> offsets(Struct range) {
        return LongStream.rangeClosed(range.number("firstOffset"), range.number("lastOffset"))
                .mapToObj(offset -> struct("offset", offset, "deliveryCount", range.get("deliveryCount")));
    }

    /** Listings also show the sequences that ran earlier or run concurrently. */
    private boolean isOfOtherSequence(Object element) {
        return element instanceof Struct it
                && it.get("errorCode") == null
                && (it.get("groupState") != null || it.get("transactionState") != null)
                && !it.text("groupId").startsWith(prefix)
                && !it.text("transactionalId").startsWith(prefix);
    }

    private static <T> String alias(Map<T, String> aliases, T id, String kind) {
        return aliases.computeIfAbsent(id, _ -> kind + aliases.size());
    }
}
