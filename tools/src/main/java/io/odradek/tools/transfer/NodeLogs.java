package io.odradek.tools.transfer;

import io.odradek.log.io.LinkedDisk;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.CleanShutdownMarker;
import io.odradek.tools.cli.Failure;
import io.odradek.tools.overlay.OverlayDisk;
import io.odradek.tools.transfer.logs.LogTransfer;
import io.odradek.tools.transfer.logs.LogTransfer.Way;
import io.odradek.tools.transfer.plan.ClusterPlan;
import io.odradek.tools.transfer.plan.Findings;
import io.odradek.tools.transfer.plan.ReplicaChoice;
import io.odradek.wire.control.inventory.Inventory;
import io.odradek.wire.control.inventory.StoredReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** This node's share of a plan: its replicas, and the checkpoints of their directories. Confined. */
final class NodeLogs {

    /** Most of the time goes by waiting for the disk. */
    private static final int THREADS = 4;

    private record Move(StoredReplica replica, LogTransfer log, long watermark) {}

    private final LinkedDisk disk;
    private final OverlayDisk original;
    private final NewNode node;
    private final List<Move> moves = new ArrayList<>();

    NodeLogs(LinkedDisk disk, OverlayDisk original, NewNode node) {
        this.original = original;
        this.disk = disk;
        this.node = node;
    }

    /** Finds out what is to be done; writes nothing. */
    void look(OldNode old, Inventory own, ClusterPlan plan, boolean copy, Findings findings) throws IOException {
        for (int place = 0; !copy && place < old.logDirs().size(); place++) {
            if (!device(old.logDirs().get(place)).equals(device(node.logDirs().get(place)))) {
                throw new Failure(
                        "%s and %s are on different file systems, which hard links cannot span: name a directory beside the old one, or add --copy."
                                .formatted(
                                        old.logDirs().get(place), node.logDirs().get(place)));
            }
        }
        for (StoredReplica replica : own.getReplicasList()) {
            ClusterPlan.Taken taken = plan.of(node.id(), replica).orElse(null);
            if (taken == null) {
                findings.leftBehind()
                        .add(old.folder(replica)
                                + (replica.hasDamage()
                                        ? ": it is damaged"
                                        : ": its topic was deleted, or the partition has left this node"));
                continue;
            }
            ReplicaChoice choice = taken.choice();
            long end = Objects.requireNonNull(choice.ends().get(node.id()));
            long copyFrom = copy ? -1 : choice.alike() ? Long.MAX_VALUE : choice.watermark();
            var log = new LogTransfer(
                    disk,
                    original,
                    new LogTransfer.Order(old.folder(replica), replica, taken.topicId(), end, copyFrom, node.apache()));
            if (end == choice.end()) {
                Partition at = ClusterPlan.name(replica);
                log.append(plan.shareGroups().recordsFor(at), plan.leaderEpoch(at));
            }
            moves.add(new Move(replica, log, choice.watermark()));
        }
    }

    private static Object device(Path directory) throws IOException {
        return Files.getAttribute(NewDirectories.existing(directory), "unix:dev");
    }

    List<StoredReplica> replicas() {
        return moves.stream().map(Move::replica).toList();
    }

    long bytes(Way way) {
        return moves.stream().mapToLong(move -> move.log.bytes(way)).sum();
    }

    void requireRoom() throws IOException {
        Map<Object, Long> needed = new HashMap<>();
        for (Path directory : node.logDirs()) {
            long bytes = needed.merge(
                    device(directory),
                    into(directory)
                            .mapToLong(move -> move.log.bytes(Way.COPIED) + move.log.bytes(Way.CONVERTED))
                            .sum(),
                    Long::sum);
            long free = disk.usableBytes(NewDirectories.existing(directory));
            if (bytes > free) {
                throw new Failure("%s needs at least %s, and its disk has %s free: make room."
                        .formatted(directory, Report.size(bytes), Report.size(free)));
            }
        }
    }

    private Path home(Move move) {
        return node.logDirs().get(move.replica.getDirectory());
    }

    private Stream<Move> into(Path directory) {
        return moves.stream().filter(move -> home(move).equals(directory));
    }

    void run() throws IOException, InterruptedException, ExecutionException {
        try (ExecutorService pool = Executors.newFixedThreadPool(THREADS)) {
            List<Future<Move>> all = moves.stream()
                    .map(move -> pool.submit(() -> {
                        move.log.run(home(move).resolve(move.replica.getTopic() + "-" + move.replica.getPartition()));
                        return move;
                    }))
                    .toList();
            try {
                for (Future<Move> one : all) {
                    one.get();
                }
            } finally {
                all.forEach(one -> one.cancel(false));
            }
        }
        for (Path directory : node.broker() ? node.logDirs() : List.<Path>of()) {
            checkpoint(directory, CheckpointFile.LOG_START_OFFSETS, move -> move.log.startOffset());
            checkpoint(directory, CheckpointFile.RECOVERY_POINTS, move -> move.log.endOffset());
            checkpoint(directory, CheckpointFile.HIGH_WATERMARKS, Move::watermark);
            // We compact all once more: tombstones that Apache kept before KIP-534 have no horizon, and would stay.
            checkpoint(
                    directory, CheckpointFile.CLEANED_OFFSETS, move -> node.apache() ? move.replica.getCleanedTo() : 0);
            // The epoch that the plan gives every broker: Apache's controllers compare the two.
            CleanShutdownMarker.leave(disk, directory, 0);
        }
    }

    private void checkpoint(Path directory, String name, ToLongFunction<Move> offset) throws IOException {
        Map<Partition, Long> offsets = new LinkedHashMap<>();
        into(directory)
                .forEach(move -> offsets.put(
                        ClusterPlan.name(move.replica), Math.min(offset.applyAsLong(move), move.log.endOffset())));
        new CheckpointFile(disk, directory, name).write(offsets);
    }
}
