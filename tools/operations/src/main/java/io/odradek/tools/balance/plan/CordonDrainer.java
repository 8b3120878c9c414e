package io.odradek.tools.balance.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Plans the moves that empty cordoned log directories (KIP-1066): to other directories of the same broker while they
 * have free space, otherwise to other brokers.
 */
final class CordonDrainer {
    private record Replica(int partition, int broker) {}

    private final AssignmentDraft draft;
    private final Map<Replica, PlannedLogDirMove> logDirMoves = new LinkedHashMap<>();
    private final List<Replica> unplaced = new ArrayList<>();

    CordonDrainer(AssignmentDraft draft) {
        this.draft = draft;
    }

    void plan(ReplicaBalancer search) {
        for (int broker = 0; broker < draft.brokers.size(); broker++) {
            drainWithinBroker(broker);
        }
        // Repeat, because moving one replica may free a rack for another replica of the same partition.
        boolean moved = true;
        while (moved) {
            moved = unplaced.removeIf(r -> !draft.isFull() && search.evict(r.partition(), r.broker(), _ -> true));
        }
    }

    private void drainWithinBroker(int index) {
        BrokerModel broker = draft.brokers.get(index);
        Map<String, Long> freeBytes = new TreeMap<>();
        broker.directories().stream().filter(d -> !d.cordoned()).forEach(d -> freeBytes.put(d.path(), d.freeBytes()));
        for (BrokerModel.Directory from : broker.directories()) {
            for (int p : largestFirst(index, from)) {
                PartitionModel partition = draft.partitions.get(p);
                var to = freeBytes.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .orElse(null);
                if (to == null || to.getValue() <= partition.bytes() || draft.isFull()) {
                    unplaced.add(new Replica(p, index));
                } else {
                    to.setValue(to.getValue() - partition.bytes());
                    draft.recordLogDirMove(index, to.getValue());
                    logDirMoves.put(
                            new Replica(p, index),
                            new PlannedLogDirMove(
                                    partition.id(), broker.id(), from.path(), to.getKey(), partition.bytes()));
                }
            }
        }
    }

    private List<Integer> largestFirst(int broker, BrokerModel.Directory directory) {
        return draft.movable(broker).stream()
                .filter(p ->
                        directory.toDrain().contains(draft.partitions.get(p).id()))
                .boxed()
                .sorted(Comparator.comparingLong(p -> -draft.partitions.get(p).bytes()))
                .toList();
    }

    /** Excludes replicas that were later moved to another broker. */
    List<PlannedLogDirMove> logDirMoves() {
        return logDirMoves.entrySet().stream()
                .filter(e -> stays(e.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    List<String> notes() {
        return Stream.concat(unplacedNotes().stream(), pinnedNotes().stream()).toList();
    }

    private List<String> pinnedNotes() {
        Map<Integer, Integer> left = new TreeMap<>();
        for (int p = 0; p < draft.partitions.size(); p++) {
            for (int broker : draft.replicas(p)) {
                if (broker != AssignmentDraft.FENCED && draft.isPinned(p) && draft.isCordoned(p, broker)) {
                    left.merge(draft.brokers.get(broker).id(), 1, Integer::sum);
                }
            }
        }
        return left.entrySet().stream()
                .map(e -> ("%d replicas stay in cordoned directories of broker %d, because their partitions"
                                + " are under-replicated, being reassigned or not among the selected topics: plan"
                                + " again before you remove that disk.")
                        .formatted(e.getValue(), e.getKey()))
                .toList();
    }

    private List<String> unplacedNotes() {
        Map<Integer, Integer> left = new TreeMap<>();
        unplaced.stream()
                .filter(this::stays)
                .forEach(r -> left.merge(draft.brokers.get(r.broker()).id(), 1, Integer::sum));
        return left.entrySet().stream()
                .map(e -> ("%d replicas stay in cordoned directories of broker %d, because every other"
                                + " broker already has them, lacks free space or would reduce their rack spread:"
                                + " add a broker or a disk.")
                        .formatted(e.getValue(), e.getKey()))
                .toList();
    }

    private boolean stays(Replica replica) {
        return draft.movable(replica.broker()).get(replica.partition());
    }
}
