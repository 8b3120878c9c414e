package io.odradek.controller.state.context;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Judges broken links by rack. Two racks are split if most brokers of each cannot reach the other rack. No broker is at fault then, and
 * the controller has to keep one side whole. Pure.
 *
 * @param rackByBroker of the brokers that report on their links; empty text for one without a rack
 * @param keepFirst decides between racks that are split from equally many others
 */
record RackSplit(Map<Integer, String> rackByBroker, Comparator<String> keepFirst) {
    /** The brokers of the racks without which no split remains. */
    Set<Integer> brokersToDrop(Set<Set<Integer>> brokenLinks) {
        Map<List<String>, Set<Integer>> affected = new HashMap<>();
        for (Set<Integer> link : brokenLinks) {
            for (int from : link) {
                link.stream()
                        .filter(to -> !rackOf(to).equals(rackOf(from)))
                        .forEach(to -> affected.computeIfAbsent(List.of(rackOf(from), rackOf(to)), _ -> new HashSet<>())
                                .add(from));
            }
        }
        affected.entrySet()
                .removeIf(entry -> entry.getKey().contains("")
                        || 2 * entry.getValue().size()
                                <= Collections.frequency(
                                        rackByBroker.values(), entry.getKey().getFirst()));
        Set<Set<String>> splits = affected.keySet().stream()
                .filter(racks -> affected.containsKey(racks.reversed()))
                .map(Set::copyOf)
                .collect(Collectors.toSet());
        Set<String> dropped = HealthComparison.cover(splits, keepFirst);
        return rackByBroker.keySet().stream()
                .filter(id -> dropped.contains(rackOf(id)))
                .collect(Collectors.toSet());
    }

    private String rackOf(int broker) {
        return rackByBroker.getOrDefault(broker, "");
    }
}
