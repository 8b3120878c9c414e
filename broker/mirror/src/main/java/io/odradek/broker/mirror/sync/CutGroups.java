package io.odradek.broker.mirror.sync;

import io.odradek.wire.control.mirror.ProducerTopics;
import io.odradek.wire.control.mirror.TransactionHistory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Divides the topics that have changed since their cut into groups, each of which can get a later cut without the others. Pure. */
final class CutGroups {
    /** The clocks of two brokers may differ by this much. */
    static final long MARGIN_MS = 5_000;

    /** The age of a cut that was never taken, or whose time is unknown. */
    static final long UNKNOWN_AGE_MS = Long.MAX_VALUE / 2;

    /** @param hasCut whether a failover would go back to its checkpoint, which is {@code ageMs} old */
    record Topic(String name, boolean hasCut, long ageMs) {}

    private final Map<String, Topic> topics = new TreeMap<>();
    private final Map<String, String> parents = new HashMap<>();

    private CutGroups() {}

    /** @param history null if any topics may share transactions */
    static List<List<Topic>> of(Collection<Topic> changed, @Nullable TransactionHistory history) {
        var groups = new CutGroups();
        changed.forEach(topic -> groups.topics.put(topic.name, topic));
        if (history == null) {
            groups.join(groups.topics.values().stream());
        } else {
            groups.link(history);
        }
        Map<String, List<Topic>> byRoot = new TreeMap<>();
        groups.topics
                .values()
                .forEach(topic -> byRoot.computeIfAbsent(groups.root(topic.name), _ -> new ArrayList<>())
                        .add(topic));
        return List.copyOf(byRoot.values());
    }

    private void link(TransactionHistory history) {
        for (ProducerTopics producer : history.getProducersList()) {
            join(producer.getAgesMsMap().entrySet().stream()
                    .flatMap(use -> Stream.ofNullable(topics.get(use.getKey()))
                            .filter(topic -> use.getValue() <= topic.ageMs + MARGIN_MS)));
        }
        // A transaction that the source has forgotten can matter only to the cuts that are as old. Topics without a cut
        // go by
        // what it remembers, or one that has failed for good would keep every new topic from getting a cut.
        Predicate<Topic> unknown = topic -> topic.ageMs + MARGIN_MS > history.getCompleteMs();
        if (topics.values().stream().anyMatch(unknown.and(Topic::hasCut))) {
            join(topics.values().stream().filter(unknown));
        }
    }

    private void join(Stream<Topic> sharing) {
        List<String> roots =
                sharing.map(topic -> root(topic.name)).distinct().sorted().toList();
        roots.stream().skip(1).forEach(root -> parents.put(root, roots.getFirst()));
    }

    private String root(String name) {
        String root = name;
        for (String parent = parents.get(root); parent != null; parent = parents.get(root)) {
            root = parent;
        }
        if (!root.equals(name)) {
            parents.put(name, root);
        }
        return root;
    }
}
