package io.odradek.sim.mixed.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The value that each broker had at each time. Brokers apply metadata at different times, so a response is correct if any
 * value that its broker had during the request explains it.
 */
final class BrokerTimeline<T> {
    private record Change<T>(long atMs, T value) {}

    private final Map<Integer, List<Change<T>>> changes = new TreeMap<>();

    void set(int broker, long nowMs, T value) {
        changes.computeIfAbsent(broker, _ -> new ArrayList<>()).add(new Change<>(nowMs, value));
    }

    /** Newest first. */
    List<T> during(RoundTrip trip) {
        List<T> values = new ArrayList<>();
        collect(changes.getOrDefault(trip.broker(), List.of()), trip.sentMs(), trip.receivedMs(), values);
        return values;
    }

    List<T> onAnyBroker(long fromMs, long toMs) {
        List<T> values = new ArrayList<>();
        changes.values().forEach(ofBroker -> collect(ofBroker, fromMs, toMs, values));
        return values;
    }

    private void collect(List<Change<T>> ofBroker, long fromMs, long toMs, List<T> values) {
        for (Change<T> change : ofBroker.reversed()) {
            if (change.atMs <= toMs) {
                values.add(change.value);
            }
            if (change.atMs < fromMs) {
                return;
            }
        }
    }
}
