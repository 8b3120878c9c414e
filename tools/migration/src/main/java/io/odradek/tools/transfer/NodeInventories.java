package io.odradek.tools.transfer;

import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.Disk;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.inventory.Inventory;
import io.odradek.wire.control.inventory.Origin;
import io.odradek.wire.control.inventory.StoredMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The inventories of all nodes in an import or export, by node id. */
record NodeInventories(SortedMap<Integer, Inventory> nodes) {

    private static final String SUFFIX = ".inventory";

    private static final Comparator<Inventory> BY_METADATA = Comparator.comparing(
                    Inventory::getMetadata,
                    Comparator.comparingInt(StoredMetadata::getEpoch).thenComparingLong(StoredMetadata::getEndOffset))
            .thenComparingInt(Inventory::getNodeId);

    /** Writes the file readable by its owner only, because it contains user credentials. */
    static Path write(Disk disk, Path directory, Inventory local) throws IOException {
        disk.createDirectories(directory);
        Path file = directory.resolve("node-" + local.getNodeId() + SUFFIX);
        TransferFiles.write(disk, file, local.toByteArray());
        return file;
    }

    /**
     * @param local this node's current inventory
     */
    static NodeInventories read(Disk disk, @Nullable Path directory, Inventory local) throws IOException {
        if (directory == null) {
            return new NodeInventories(new TreeMap<>(Map.of(local.getNodeId(), local)));
        }
        SortedMap<Integer, Inventory> nodes = new TreeMap<>();
        boolean current = false;
        for (Path file : disk.list(directory)) {
            if (file.toString().endsWith(SUFFIX)) {
                Inventory node =
                        Inventory.parseFrom(TransferFiles.read(disk, file).orElseThrow());
                if (nodes.put(node.getNodeId(), node) != null) {
                    throw new CommandException("%s has two inventories of node %d: keep only the newer one."
                            .formatted(directory, node.getNodeId()));
                }
                current |= node.equals(local);
                keepNewestRecords(nodes);
            }
        }
        if (!current) {
            throw new CommandException(
                    ("%s has no current inventory of node %d: with all nodes stopped, run --survey on"
                                    + " each, and copy all inventories to every node.")
                            .formatted(directory, local.getNodeId()));
        }
        return new NodeInventories(nodes);
    }

    /** Keeps only one copy of the metadata in memory, however many nodes have one. */
    private static void keepNewestRecords(SortedMap<Integer, Inventory> nodes) {
        int newest = Collections.max(nodes.values(), BY_METADATA).getNodeId();
        nodes.replaceAll((id, node) -> id == newest || !node.hasMetadata()
                ? node
                : node.toBuilder()
                        .setMetadata(node.getMetadata().toBuilder().clearRecords())
                        .build());
    }

    Origin origin() {
        List<Origin> origins = nodes.values().stream()
                .map(Inventory::getOrigin)
                .filter(origin -> origin != Origin.NEW_NODE)
                .distinct()
                .toList();
        if (origins.size() != 1) {
            throw new CommandException(
                    origins.isEmpty()
                            ? "There is nothing to transfer: pass the old node's server.properties as --from."
                            : ("The inventories have mixed origins %s: remove those of another"
                                            + " transfer; a migration from ZooKeeper to KRaft must finish first.")
                                    .formatted(origins));
        }
        return origins.getFirst();
    }

    String clusterId(@Nullable String given) {
        List<String> ids = Stream.concat(
                        Stream.ofNullable(given), nodes.values().stream().map(Inventory::getClusterId))
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
        if (ids.size() != 1) {
            throw new CommandException(
                    ids.isEmpty()
                            ? "No meta.properties has a cluster id: pass the same --cluster-id on"
                                    + " all nodes, either /cluster/id from ZooKeeper or a random-uuid."
                            : ("Found several cluster ids, %s: remove the inventories, or the"
                                            + " --cluster-id, of the other clusters.")
                                    .formatted(ids));
        }
        return ids.getFirst();
    }

    /**
     * Returns the metadata of the node that would win a Raft election; among a majority of the voters, it has every
     * committed record.
     */
    StoredMetadata newest(TransferFindings findings) {
        StoredMetadata newest = nodes.values().stream()
                .max(BY_METADATA)
                .map(Inventory::getMetadata)
                .filter(stored -> stored.getEndOffset() > 0)
                .orElseThrow(() -> new CommandException(
                        "None of the nodes %s has a metadata log: check metadata.log.dir, and add the controllers' --inventories."
                                .formatted(nodes.keySet())));
        long votersWithMetadata = newest.getVotersList().stream()
                .filter(id ->
                        nodes.getOrDefault(id, Inventory.getDefaultInstance()).hasMetadata())
                .count();
        if (2 * votersWithMetadata < newest.getVotersCount()) {
            findings.losses()
                    .add("only %d of the controllers %s have provided their metadata, which may be out of date"
                            .formatted(votersWithMetadata, newest.getVotersList()));
        }
        return newest;
    }

    /**
     * @param expected the nodes that must take part
     */
    void require(Collection<Integer> expected) {
        List<Integer> missing = expected.stream()
                .filter(id -> !nodes.containsKey(id))
                .distinct()
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            throw new CommandException(
                    ("The inventories of the nodes %s are missing: run --survey on every node, and pass a"
                                    + " directory with all their files as --inventories. If a node is permanently lost,"
                                    + " list the others with --nodes.")
                            .formatted(missing));
        }
        if (nodes.values().stream().noneMatch(Inventory::hasController)) {
            throw new CommandException(("None of the nodes %s will be a controller: give some of them that role, or run"
                            + " --survey on the new controllers, without --from.")
                    .formatted(nodes.keySet()));
        }
    }
}
