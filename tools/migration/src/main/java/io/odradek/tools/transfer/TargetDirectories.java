package io.odradek.tools.transfer;

import io.odradek.log.dir.MetaProperties;
import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.DirectoryLock;
import io.odradek.log.io.Disk;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.plan.ClusterTransferPlan;
import io.odradek.wire.control.inventory.Receipt;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Creates the target directories of an import or export in an order that is safe to interrupt at any point: all get an
 * unfinished marker, all are filled, the markers are renamed to receipts, and last comes {@code meta.properties},
 * without which no node starts. So a directory with only a marker was never used and can be discarded, and one receipt
 * proves that all were filled.
 */
record TargetDirectories(Disk disk, TargetNode node) {

    private static final Set<String> IGNORED =
            Set.of("lost+found", DirectoryLock.FILE_NAME, TransferFiles.UNFINISHED, TransferFiles.UNFINISHED + ".tmp");

    Optional<Receipt> receipt(Path directory) throws IOException {
        return read(directory.resolve(TransferFiles.RECEIPT));
    }

    private Optional<Receipt> read(Path file) throws IOException {
        Optional<ByteBuffer> bytes = TransferFiles.read(disk, file);
        return bytes.isEmpty() ? Optional.empty() : Optional.of(Receipt.parseFrom(bytes.get()));
    }

    /** Whether an earlier run of this plan has filled the directories. Fails if they contain anything else. */
    boolean areFilled(String fingerprint) throws IOException {
        boolean filled = receipt(node.directories().getFirst()).isPresent();
        for (Path directory : node.directories()) {
            Optional<Receipt> receipt = receipt(directory);
            Optional<Receipt> marker = read(directory.resolve(TransferFiles.UNFINISHED));
            if (filled
                    && receipt.or(() -> marker)
                            .filter(found -> found.getFingerprint().equals(fingerprint))
                            .isEmpty()) {
                throw new CommandException(
                        ("%s hold an earlier %s with different inventories or directories: empty them all"
                                        + " to start over, or set new ones in %s.")
                                .formatted(node.directories(), node.verb(), node.config()));
            }
            if (!filled
                    && !content(directory).isEmpty()
                    && (marker.isEmpty() || disk.exists(MetaProperties.fileIn(directory)))) {
                throw new CommandException("%s is not empty: set a new directory in %s, and do not format it."
                        .formatted(directory, node.config()));
            }
        }
        return filled;
    }

    private List<Path> content(Path directory) throws IOException {
        return disk.list(directory).stream()
                .filter(entry -> !IGNORED.contains(String.valueOf(entry.getFileName())))
                .toList();
    }

    void requireDisjointFrom(SourceNode old) throws IOException {
        if (old.logDirs().size() > (node.broker() ? node.logDirs().size() : 0)) {
            throw new CommandException(
                    ("The old node is a broker with %d log.dirs: %s must have the broker role, and a new"
                                    + " directory for each of them, in the same order.")
                            .formatted(old.logDirs().size(), node.config()));
        }
        List<Path> others = new ArrayList<>(old.directories());
        for (Path directory : node.directories()) {
            for (Path other : others) {
                if (real(directory).startsWith(real(other)) || real(other).startsWith(real(directory))) {
                    throw new CommandException(
                            "%s and %s are the same, or one is inside the other: set a separate directory in %s."
                                    .formatted(directory, other, node.config()));
                }
            }
            others.add(directory);
        }
    }

    private static Path real(Path path) throws IOException {
        return existing(path).toRealPath().resolve(existing(path).relativize(path));
    }

    /** The path itself, or its nearest existing ancestor. */
    static Path existing(Path path) {
        Path parent = path.getParent();
        return parent == null || Files.exists(path) ? path : existing(parent);
    }

    void begin(Receipt receipt, DirectoryLocks locks) throws IOException {
        for (Path directory : node.directories()) {
            disk.createDirectories(directory);
            disk.syncDirectory(Objects.requireNonNull(directory.getParent()));
            locks.lockExclusive(directory);
        }
        if (areFilled(receipt.getFingerprint())) {
            throw new CommandException("Another %s has filled %s in the meantime: run this command again."
                    .formatted(node.verb(), node.directories()));
        }
        for (Path directory : node.directories()) {
            TransferFiles.write(disk, directory.resolve(TransferFiles.UNFINISHED), receipt.toByteArray());
            for (Path entry : content(directory)) {
                deleteTree(disk, entry);
            }
        }
    }

    void finish(String clusterId, ClusterTransferPlan plan) throws IOException {
        List<Path> all = node.directories();
        for (Path directory : all) {
            if (disk.exists(directory.resolve(TransferFiles.UNFINISHED))) {
                disk.rename(directory.resolve(TransferFiles.UNFINISHED), directory.resolve(TransferFiles.RECEIPT));
            }
            disk.syncDirectory(directory);
        }
        for (Path directory : all.reversed()) {
            if (!disk.exists(MetaProperties.fileIn(directory))) {
                new MetaProperties(clusterId, node.id(), plan.directoryId(node.id(), all.indexOf(directory)))
                        .write(disk, directory);
            }
        }
    }

    /** Does not follow symbolic links. */
    static void deleteTree(Disk disk, Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : disk.list(path)) {
                deleteTree(disk, entry);
            }
        }
        disk.delete(path);
    }
}
