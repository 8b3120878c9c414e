package io.odradek.tools.balance.plan;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The mutable replica assignment while a plan is computed, with the constraints that every move must satisfy. Brokers
 * and partitions are identified by array index.
 */
final class AssignmentDraft {
    /** Stands in for the index of a fenced broker. */
    static final int FENCED = -1;

    final List<BrokerModel> brokers;
    final List<PartitionModel> partitions;

    /** The brokers that accept new replicas. */
    final int[] eligible;

    private final Map<Integer, Integer> indexes = new HashMap<>();
    private final int[][] original;
    private final int[][] replicas;
    private final int[] racks;
    private final long[] freeBytes;
    private final BitSet[] movable;
    private final BitSet touched = new BitSet();
    private int movesLeft;

    AssignmentDraft(List<BrokerModel> brokers, List<PartitionModel> partitions, int maxMoves) {
        this.brokers = brokers;
        this.partitions = partitions;
        movesLeft = maxMoves;
        brokers.forEach(broker -> indexes.put(broker.id(), indexes.size()));
        eligible = IntStream.range(0, brokers.size())
                .filter(b -> brokers.get(b).acceptsReplicas())
                .toArray();
        List<String> names = brokers.stream().map(BrokerModel::rack).toList();
        racks = names.stream().mapToInt(names::indexOf).toArray();
        freeBytes = brokers.stream().mapToLong(BrokerModel::freeBytes).toArray();
        movable = Stream.generate(BitSet::new).limit(brokers.size()).toArray(BitSet[]::new);
        original = partitions.stream()
                .map(p -> p.replicas().stream().mapToInt(this::index).toArray())
                .toArray(int[][]::new);
        replicas = Arrays.stream(original).map(int[]::clone).toArray(int[][]::new);
        for (int p = 0; p < replicas.length; p++) {
            if (!isPinned(p)) {
                for (int broker : replicas[p]) {
                    movable[broker].set(p);
                }
            }
        }
    }

    int index(int brokerId) {
        return indexes.getOrDefault(brokerId, FENCED);
    }

    boolean isPinned(int partition) {
        return partitions.get(partition).pinned() || position(original[partition], FENCED) >= 0;
    }

    /** The caller must not modify the result. */
    int[] replicas(int partition) {
        return replicas[partition];
    }

    /** The partitions on this broker that are not pinned. The caller must not modify the result. */
    BitSet movable(int broker) {
        return movable[broker];
    }

    /** The partitions that the plan changes. The caller must not modify the result. */
    BitSet touched() {
        return touched;
    }

    /** The partition's leader once the plan is executed. */
    int leader(int partition) {
        return touched.get(partition)
                ? replicas[partition][0]
                : index(partitions.get(partition).leader());
    }

    /** Whether the plan has reached its move limit. */
    boolean isFull() {
        return movesLeft <= 0;
    }

    /**
     * Whether the target has free space outside cordoned directories, and the partition's rack spread gets no worse.
     */
    boolean allows(int partition, int from, int to) {
        return position(replicas[partition], to) < 0
                && rackOverlapChange(partition, from, to) <= 0
                && keepsKnownRacks(partition, from, to)
                && keepsPreferredRack(partition, from, to)
                && freeBytes[to] > added(partition, to)
                && !isCordoned(partition, to);
    }

    /** A broker without a rack counts for none in {@code min.insync.racks}, so it does not replace the last replica in a rack. */
    private boolean keepsKnownRacks(int partition, int from, int to) {
        return !brokers.get(to).rack().isEmpty()
                || brokers.get(from).rack().isEmpty()
                || Arrays.stream(replicas[partition]).anyMatch(other -> other != from && racks[other] == racks[from]);
    }

    /** Whether some replica stays in a rack that {@code leaders.preference} ranks as high as the one that is left. */
    private boolean keepsPreferredRack(int partition, int from, int to) {
        return rank(partition, to) <= rank(partition, from)
                || Arrays.stream(replicas[partition])
                        .anyMatch(other -> other != from && rank(partition, other) == rank(partition, from));
    }

    private int rank(int partition, int broker) {
        return partitions.get(partition).preference().rank(brokers.get(broker).rack());
    }

    /** Those of the broker's movable partitions that have no replica in a more preferred rack. */
    BitSet leadable(int broker) {
        var leadable = (BitSet) movable[broker].clone();
        movable[broker].stream()
                .filter(p -> rank(p, broker) > rank(p, replicas[p][0]))
                .forEach(leadable::clear);
        return leadable;
    }

    /** How the number of replica pairs that share a rack changes if a replica moves to the rack of {@code to}. */
    int rackOverlapChange(int partition, int from, int to) {
        int change = 0;
        for (int other : replicas[partition]) {
            if (other != from) {
                change += (racks[other] == racks[to] ? 1 : 0) - (racks[other] == racks[from] ? 1 : 0);
            }
        }
        return change;
    }

    /**
     * Whether the broker originally holds the replica in a cordoned directory. Moving it back there would cancel the
     * move and leave it in that directory.
     */
    boolean isCordoned(int partition, int broker) {
        return position(original[partition], broker) >= 0
                && brokers.get(broker).directories().stream()
                        .anyMatch(d ->
                                d.toDrain().contains(partitions.get(partition).id()));
    }

    void move(int partition, int from, int to) {
        replicas[partition][position(replicas[partition], from)] = to;
        if (!partitions.get(partition).preference().isNone()) {
            // The controller would give them this order anyway.
            replicas[partition] = Arrays.stream(replicas[partition])
                    .boxed()
                    .sorted(Comparator.comparingInt(broker -> rank(partition, broker)))
                    .mapToInt(broker -> broker)
                    .toArray();
        }
        movable[from].clear(partition);
        movable[to].set(partition);
        freeBytes[from] += added(partition, from);
        freeBytes[to] -= added(partition, to);
        touch(partition);
    }

    void setLeader(int partition, int broker) {
        int[] order = replicas[partition];
        System.arraycopy(order, 0, order, 1, position(order, broker));
        order[0] = broker;
        touch(partition);
    }

    /**
     * Counts a move between log directories of one broker, after which the target directory has this much free space.
     */
    void recordLogDirMove(int broker, long roomBytes) {
        freeBytes[broker] = Math.min(freeBytes[broker], roomBytes);
        movesLeft--;
    }

    /**
     * A replica that leaves a broker frees no space within the same plan: it may move last, and is deleted later still.
     */
    private long added(int partition, int broker) {
        return position(original[partition], broker) >= 0
                ? 0
                : partitions.get(partition).bytes();
    }

    private void touch(int partition) {
        if (!touched.get(partition)) {
            touched.set(partition);
            movesLeft--;
        }
    }

    static int position(int[] brokers, int broker) {
        for (int i = 0; i < brokers.length; i++) {
            if (brokers[i] == broker) {
                return i;
            }
        }
        return -1;
    }
}
