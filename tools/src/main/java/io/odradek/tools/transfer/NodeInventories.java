package io.odradek.tools.transfer;

import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.Disk;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.inventory.Inventory;
import io.odradek.wire.control.inventory.Origin;
import io.odradek.wire.control.inventory.StoredMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What all nodes have, by their numbers. */
record NodeInventories(SortedMap<Integer, Inventory> nodes) {

    private static final String SUFFIX = ".inventory";

    private static final Comparator<Inventory> BY_METADATA = Comparator.comparing(
                    Inventory::getMetadata,
                    Comparator.comparingInt(StoredMetadata::getEpoch).thenComparingLong(StoredMetadata::getEndOffset))
            .thenComparingInt(Inventory::getNodeId);

    /** For its owner's eyes: it has the users' credentials. */
    static Path write(Disk disk, Path directory, Inventory local) throws IOException {
        disk.createDirectories(directory);
        Path file = directory.resolve("node-" + local.getNodeId() + SUFFIX);
        Path tempFile = file.resolveSibling(file.getFileName() + ".tmp");
        disk.delete(tempFile);
        Files.createFile(tempFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        TransferFiles.write(disk, file, local.toByteArray());
        return file;
    }

    /** @param local as it is now */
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
                    throw new CommandException(
                            "%s has two inventories of node %d: keep the newer.".formatted(directory, node.getNodeId()));
                }
                current |= node.equals(local);
                keepNewestRecords(nodes);
            }
        }
        if (!current) {
            throw new CommandException(
                    "%s has no inventory of node %d as it is now: with all nodes stopped, run --survey on each, and bring each the inventories of all."
                            .formatted(directory, local.getNodeId()));
        }
        return new NodeInventories(nodes);
    }

    /** Memory for one copy of the metadata, however many nodes have one. */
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
                            ? "There is nothing to take over: name the old node's server.properties with --from."
                            : "The inventories are of %s: remove those of another transfer; a migration from ZooKeeper to KRaft has to end first."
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
                            ? "No meta.properties names the cluster: give all nodes the same --cluster-id, that of /cluster/id in ZooKeeper or a random-uuid."
                            : "There are several clusters, %s: remove the inventories, or the --cluster-id, of the others."
                                    .formatted(ids));
        }
        return ids.getFirst();
    }

    /** That of the node which would win an election: among a majority of the voters it has all that was committed. */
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
                    .add("only %d of the controllers %s have told their metadata, which may be out of date"
                            .formatted(votersWithMetadata, newest.getVotersList()));
        }
        return newest;
    }

    /** @param expected the nodes that have to take part */
    void require(Collection<Integer> expected) {
        List<Integer> missing = expected.stream()
                .filter(id -> !nodes.containsKey(id))
                .distinct()
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            throw new CommandException(
                    "The inventories of the nodes %s are missing: run --survey on every node, and name a folder with all their files by --inventories. If a node is lost for good, name the others by --nodes."
                            .formatted(missing));
        }
        if (nodes.values().stream().noneMatch(Inventory::hasController)) {
            throw new CommandException(
                    "None of the nodes %s is going to be a controller: give some that role, or --survey the new controllers, without --from."
                            .formatted(nodes.keySet()));
        }
    }
}
