package io.odradek.tools.restore;

import io.odradek.tools.cli.CommandException;
import io.odradek.wire.control.backup.BackupIndex;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Assigns the restored partitions to the new cluster's brokers.
 *
 * @param before the old cluster's brokers, sorted
 * @param racks by broker; empty unless the operator lists them, or the backup has a {@code min.insync.racks}
 */
record RestoredPlacement(List<Integer> before, List<Integer> brokers, SortedMap<Integer, String> racks) {

    static RestoredPlacement of(
            BackupIndex index, TargetCluster cluster, List<TargetNode> local, RestoreOptions options) {
        int needed = index.getRecordsList().stream()
                .map(MetadataRecord::getConfig)
                .filter(config -> config.getKey().equals("min.insync.racks"))
                .mapToInt(config -> Integer.parseInt(config.getValue().strip()))
                .map(racks -> Math.min(racks, cluster.brokers().size()))
                .max()
                .orElse(1);
        return new RestoredPlacement(
                index.getBrokersList(),
                cluster.brokers(),
                needed > 1 || !options.racks().isEmpty() ? racks(needed, cluster, local, options) : new TreeMap<>());
    }

    private static SortedMap<Integer, String> racks(
            int needed, TargetCluster cluster, List<TargetNode> local, RestoreOptions options) {
        SortedMap<Integer, String> racks = new TreeMap<>(options.racks());
        for (TargetNode node :
                local.stream().filter(one -> one.storage().isBroker()).toList()) {
            String rack = node.get("broker.rack");
            if (!racks.computeIfAbsent(node.id(), _ -> rack).equals(rack)) {
                throw new CommandException("--racks has %d=%s, but the broker.rack of %s is '%s'."
                        .formatted(node.id(), racks.get(node.id()), node.config(), rack));
            }
        }
        if (!List.copyOf(racks.keySet()).equals(cluster.brokers())) {
            throw new CommandException(
                    "To spread the replicas, as min.insync.racks and --racks ask, list the racks of all brokers %s with --racks ID=RACK,..., the same on every node. Known here: %s."
                            .formatted(cluster.brokers(), racks));
        }
        if (racks.containsValue("")) {
            throw new CommandException(
                    "To spread the replicas, every broker needs a broker.rack, but they have %s.".formatted(racks));
        }
        if (racks.values().stream().distinct().count() < needed) {
            throw new CommandException(
                    "The backup's min.insync.racks would block writes with acks=all: %d brokers must have different racks, but they have %s. If there are fewer racks, invent names, and lower min.insync.racks once the cluster runs."
                            .formatted(needed, racks));
        }
        return racks;
    }

    /** Whether each new broker takes the replicas of the old one with the same rank, as far as the racks allow. */
    boolean keepsAssignments() {
        return before.size() == brokers.size();
    }

    /** A reassignment in progress counts as finished. */
    List<Integer> assign(PartitionRecord old, int ordinal) {
        List<Integer> replicas = old.getReplicasList().stream()
                .filter(broker -> !old.getRemovingReplicasList().contains(broker))
                .toList();
        List<Integer> inTurn = inTurn(ordinal);
        List<Integer> preferred = keepsAssignments() && before.containsAll(replicas)
                ? replicas.stream()
                        .map(broker -> brokers.get(before.indexOf(broker)))
                        .toList()
                : inTurn.subList(0, Math.min(replicas.size(), inTurn.size()));
        return racks.isEmpty() ? preferred : spread(preferred, inTurn);
    }

    /** All brokers. Each round uses another distance to the followers, which spreads the load of a failed leader. */
    private List<Integer> inTurn(int ordinal) {
        int count = brokers.size();
        int round = ordinal / count;
        return IntStream.range(0, count)
                .map(i -> i == 0 ? 0 : 1 + (round + i - 1) % (count - 1))
                .mapToObj(distance -> brokers.get((ordinal + distance) % count))
                .toList();
    }

    /** Replaces the replicas that repeat a rack, while another rack has none. */
    private List<Integer> spread(List<Integer> preferred, List<Integer> others) {
        List<Integer> candidates =
                Stream.concat(preferred.stream(), others.stream()).distinct().toList();
        Set<String> used = new HashSet<>();
        List<Integer> firstOfRack = candidates.stream()
                .filter(broker -> used.add(racks.get(broker)))
                .toList();
        return Stream.concat(firstOfRack.stream(), candidates.stream())
                .distinct()
                .limit(preferred.size())
                .sorted(Comparator.comparingInt(candidates::indexOf))
                .toList();
    }
}
