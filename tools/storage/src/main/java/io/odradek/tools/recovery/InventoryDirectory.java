package io.odradek.tools.recovery;

import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.Disk;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.control.recovery.RecoveryInventory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;

/** The directory through which nodes on different machines exchange their inventories. */
record InventoryDirectory(Disk disk, Path directory) {
    private static final String SUFFIX = ".recovery";

    Path write(RecoveryInventory inventory) throws IOException {
        disk.createDirectories(directory);
        Path file = directory.resolve("node-" + inventory.getNodeId() + SUFFIX);
        TransferFiles.write(disk, file, inventory.toByteArray());
        return file;
    }

    /** @param local the inventories of this machine's nodes now, which the files must match */
    SortedMap<Integer, RecoveryInventory> read(Collection<RecoveryInventory> local) throws IOException {
        SortedMap<Integer, RecoveryInventory> nodes = new TreeMap<>();
        for (Path file : disk.list(directory)) {
            if (file.toString().endsWith(SUFFIX) && !disk.isDirectory(file)) {
                RecoveryInventory node = RecoveryInventory.parseFrom(
                        TransferFiles.read(disk, file).orElseThrow());
                if (nodes.put(node.getNodeId(), node) != null) {
                    throw new CommandException("%s has two inventories of node %d: keep only the newer one."
                            .formatted(directory, node.getNodeId()));
                }
            }
        }
        for (RecoveryInventory node : local) {
            RecoveryInventory surveyed = nodes.getOrDefault(node.getNodeId(), RecoveryInventory.getDefaultInstance());
            if (!surveyed.toBuilder().clearAddedUsers().build().equals(node)) {
                throw new CommandException(
                        ("%s has no current inventory of node %d. If the node was recovered and has run since, nothing"
                                        + " is left to do. Otherwise stop all nodes, run --survey on each, and copy all"
                                        + " inventories to every node.")
                                .formatted(directory, node.getNodeId()));
            }
        }
        return nodes;
    }
}
