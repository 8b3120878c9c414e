package io.odradek.tools.balance.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Empties cordoned directories (KIP-1066): into the broker's other directories while they have room, else to other brokers. */
final class Drain {
    private record Replica(int partition, int broker) {}

    private final Draft draft;
    private final Map<Replica, Shift> shifts = new LinkedHashMap<>();
    private final List<Replica> homeless = new ArrayList<>();

    Drain(Draft draft) {
        this.draft = draft;
    }

    void plan(ReplicaSearch search) {
        for (int broker = 0; broker < draft.brokers.size(); broker++) {
            within(broker);
        }
        // One replica's move may free a rack for another of the same partition.
        boolean moved = true;
        while (moved) {
            moved = homeless.removeIf(r -> !draft.isFull() && search.evict(r.partition(), r.broker()));
        }
    }

    private void within(int index) {
        Broker broker = draft.brokers.get(index);
        Map<String, Long> room = new TreeMap<>();
        broker.directories().stream().filter(d -> !d.cordoned()).forEach(d -> room.put(d.path(), d.roomBytes()));
        for (Broker.Directory from : broker.directories()) {
            for (int p : largestFirst(index, from)) {
                Partition partition = draft.partitions.get(p);
                var to = room.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .orElse(null);
                if (to == null || to.getValue() <= partition.bytes() || draft.isFull()) {
                    homeless.add(new Replica(p, index));
                } else {
                    to.setValue(to.getValue() - partition.bytes());
                    draft.shift(index, to.getValue());
                    shifts.put(
                            new Replica(p, index),
                            new Shift(partition.id(), broker.id(), from.path(), to.getKey(), partition.bytes()));
                }
            }
        }
    }

    private List<Integer> largestFirst(int broker, Broker.Directory directory) {
        return draft.movable(broker).stream()
                .filter(p ->
                        directory.toDrain().contains(draft.partitions.get(p).id()))
                .boxed()
                .sorted(Comparator.comparingLong(p -> -draft.partitions.get(p).bytes()))
                .toList();
    }

    /** Without the replicas that have left their broker since. */
    List<Shift> shifts() {
        return shifts.entrySet().stream()
                .filter(e -> stays(e.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    List<String> notes() {
        return Stream.concat(withoutHome().stream(), pinned().stream()).toList();
    }

    private List<String> pinned() {
        Map<Integer, Integer> left = new TreeMap<>();
        for (int p = 0; p < draft.partitions.size(); p++) {
            for (int broker : draft.replicas(p)) {
                if (broker != Draft.AWAY && draft.isPinned(p) && draft.isCordoned(p, broker)) {
                    left.merge(draft.brokers.get(broker).id(), 1, Integer::sum);
                }
            }
        }
        return left.entrySet().stream()
                .map(e ->
                        "%d replicas stay in cordoned directories of broker %d, for their partitions are not in sync, are being moved or are not among the chosen topics: plan again before you remove that disk."
                                .formatted(e.getValue(), e.getKey()))
                .toList();
    }

    private List<String> withoutHome() {
        Map<Integer, Integer> left = new TreeMap<>();
        homeless.stream()
                .filter(this::stays)
                .forEach(r -> left.merge(draft.brokers.get(r.broker()).id(), 1, Integer::sum));
        return left.entrySet().stream()
                .map(e ->
                        "%d replicas stay in cordoned directories of broker %d, for every other broker has them already, lacks room or would narrow their spread over racks: add a broker or a disk."
                                .formatted(e.getValue(), e.getKey()))
                .toList();
    }

    private boolean stays(Replica replica) {
        return draft.movable(replica.broker()).get(replica.partition());
    }
}
