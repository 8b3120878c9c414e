package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** A client's view of the topics of its sequence. It keeps the id of a deleted topic, as a real client may. */
final class Topics {
    private final List<String> names;
    private final Normalizer normalizer;
    private final Map<String, Uuid> ids = new HashMap<>();
    private final Map<String, Integer> partitionCounts = new HashMap<>();

    Topics(String prefix, Normalizer normalizer) {
        this.names = Stream.of("a", "b", "c", "changelog").map(prefix::concat).toList();
        this.normalizer = normalizer;
    }

    List<String> names() {
        return names;
    }

    /** The topic that a sequence creates first and uses most. */
    String primary() {
        return names.getFirst();
    }

    String changelog() {
        return names.getLast();
    }

    String any(Dice dice) {
        return names.get(dice.below(3));
    }

    String usual(Dice dice) {
        return dice.oneIn(5) ? any(dice) : primary();
    }

    List<String> subscription(Dice dice) {
        return dice.oneIn(4) ? dice.some(() -> any(dice)) : List.of(primary());
    }

    /** Favours the newest partition, so that requests meet; rarely one that does not exist. */
    int partition(Dice dice, String topic) {
        int count = Math.max(1, partitionCount(topic));
        return dice.mostly(dice.oneIn(4) ? dice.below(count) : count - 1, count, -1);
    }

    /** The entries of a request for one or two topics. */
    List<Struct> each(Dice dice, Function<String, Struct> entry) {
        return dice.some(() -> usual(dice)).stream().map(entry).toList();
    }

    List<Integer> partitions(Dice dice, String topic) {
        return dice.some(() -> partition(dice, topic));
    }

    List<Struct> partitions(Dice dice, String topic, Function<Integer, Struct> entry) {
        return partitions(dice, topic).stream().map(entry).toList();
    }

    int partitionCount(String topic) {
        return partitionCounts.getOrDefault(topic, 0);
    }

    Uuid id(String topic) {
        return ids.getOrDefault(topic, new Uuid(7, names.indexOf(topic)));
    }

    Struct metadataRequest() {
        return struct(
                "topics", names.stream().map(name -> struct("name", name)).toList(), "allowAutoTopicCreation", false);
    }

    void update(Struct metadata) {
        for (Struct topic : metadata.all("topics")) {
            partitionCounts.put(topic.text("name"), topic.all("partitions").size());
            if (topic.succeeded() && topic.get("topicId") instanceof Uuid id) {
                ids.put(topic.text("name"), id);
            }
        }
        names.forEach(name -> normalizer.learnTopic(id(name), name));
    }
}
