package io.odradek.broker.mirror.cluster;

import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.wire.control.mirror.ProducerTopics;
import io.odradek.wire.control.mirror.SyncResponse;
import io.odradek.wire.control.mirror.TransactionHistory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins what the transaction and the group coordinators know of recent commits. Pure.
 *
 * @param agesMs by producer id and topic
 */
record SharedTransactions(long completeMs, Map<Long, Map<String, Long>> agesMs) {
    static SharedTransactions of(SyncResponse coordinators) {
        Map<Long, Map<String, Long>> ages = new TreeMap<>();
        producers(coordinators.getHistoriesList())
                .forEach(producer -> ages.put(producer.getProducerId(), new TreeMap<>(producer.getAgesMsMap())));
        // Offsets take effect with their transaction, which only its own coordinator can date.
        producers(coordinators.getOffsetHistoriesList()).forEach(producer -> {
            @Nullable Map<String, Long> topics = ages.get(producer.getProducerId());
            @Nullable Long ageMs = topics == null ? null : topics.get(CoordinatorTopics.GROUPS);
            if (topics != null && ageMs != null) {
                producer.getAgesMsMap().keySet().forEach(topic -> topics.merge(topic, ageMs, Math::min));
            }
        });
        ages.values().forEach(topics -> topics.remove(CoordinatorTopics.GROUPS));
        long completeMs = Stream.concat(
                        coordinators.getHistoriesList().stream(), coordinators.getOffsetHistoriesList().stream())
                .mapToLong(TransactionHistory::getCompleteMs)
                .min()
                .orElse(0);
        // Without a transaction coordinator there has been no transaction.
        return new SharedTransactions(coordinators.getHistoriesCount() == 0 ? Long.MAX_VALUE : completeMs, ages);
    }

    private static Stream<ProducerTopics> producers(List<TransactionHistory> histories) {
        return histories.stream().flatMap(history -> history.getProducersList().stream());
    }

    /** Empty if one of the producers is unknown. */
    Optional<Set<String>> topicsOf(List<Long> producerIds) {
        Set<String> topics = new TreeSet<>();
        producerIds.forEach(
                id -> topics.addAll(agesMs.getOrDefault(id, Map.of()).keySet()));
        return Optional.of(topics).filter(_ -> agesMs.keySet().containsAll(producerIds));
    }

    /** One entry for each set of several topics. */
    TransactionHistory summary() {
        Map<Set<String>, Map<String, Long>> bySet = new LinkedHashMap<>();
        for (Map<String, Long> topics : agesMs.values()) {
            if (topics.size() > 1) {
                Map<String, Long> merged = bySet.computeIfAbsent(topics.keySet(), _ -> new TreeMap<>());
                topics.forEach((topic, ageMs) -> merged.merge(topic, ageMs, Math::min));
            }
        }
        TransactionHistory.Builder history = TransactionHistory.newBuilder().setCompleteMs(completeMs);
        bySet.values().forEach(topics -> history.addProducersBuilder().putAllAgesMs(topics));
        return history.build();
    }
}
