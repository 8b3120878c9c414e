package io.odradek.sim;

import static io.odradek.sim.ErrorCase.PEER;
import static io.odradek.sim.ErrorCase.VICTIM;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.app.BrokerCore;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.log.dir.ServedOffset;
import io.odradek.log.io.Disk;
import io.odradek.log.journal.Journal;
import io.odradek.log.partition.FormatMigration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The operations that change a broker's logs or log directories. Each prepares an {@link ErrorCase}, arms it, and acts. */
@SuppressWarnings("ImmutableEnumChecker") // The maps and functions are immutable.
enum SweptOperation {
    CREATE(c -> {
        c.arm();
        c.create(Map.of(), VICTIM);
        c.write(1);
    }),
    ROLL_AND_DELETE_RECORDS(c -> {
        filled(c, VICTIM);
        c.arm();
        c.write(2);
        deleteRecords(c);
        if (!c.isShortage()) {
            // The new log start is stored after the response, which a failed disk prevents.
            c.victim.brokerDisk().heal();
            c.script.run(2_000);
            deleteRecords(c);
        }
    }),
    LEAD_A_FOLLOWER(c -> {
        filled(c, VICTIM, PEER);
        c.arm();
        c.write(3);
    }),
    CHECKPOINT(Map.of("replica.high.watermark.checkpoint.interval.ms", "500"), c -> {
        filled(c, VICTIM);
        c.arm();
        c.script.run(600);
    }),
    COMPACT(c -> {
        c.create(Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "3600000"), VICTIM);
        List.of("a", "b", "a", "c", "b", "d", "e", "f").forEach(c::write);
        c.arm();
        c.partition().configure(Map.of("min.compaction.lag.ms", "0", "min.cleanable.dirty.ratio", "0"));
        c.script.run(600);
        if (!c.isShortage()) {
            // Such a failure disables the log's compaction until its config changes.
            c.victim.brokerDisk().heal();
            c.partition().configure(Map.of("min.cleanable.dirty.ratio", "0.01"));
        }
    }),
    TRANSACT(Map.of("transaction.state.log.min.isr", "1"), c -> {
        filled(c, VICTIM);
        ScriptedProducer writer = c.script.producer("writer");
        c.script.partition("__transaction_state", 0).reassign(List.of(VICTIM));
        c.script.run(300);
        c.arm();
        c.write(writer, "aborted");
        writer.abort();
        c.expected.remove("aborted");
        c.write(writer, "committed");
        writer.commit();
    }),
    TRUNCATE_AFTER_UNCLEAN_ELECTION(c -> {
        ScriptedPartition events = filled(c, VICTIM, PEER);
        c.script.kill(PEER);
        List<String> dropped = List.of("x", "y", "z");
        dropped.forEach(c::write);
        dropped.forEach(c.expected::remove);
        c.victim.pause();
        c.script.start(PEER);
        c.script.await("there is no leader", () -> events.state().leader() < 0);
        events.elect(true);
        c.use(events);
        c.write(1);
        c.arm();
        c.victim.resume();
        c.script.cluster.awaitInSync();
        assertTrue(
                c.isLackOfSpace()
                        || c.victim.disk().files().stream()
                                .anyMatch(file -> file.toString().contains("quarantine")),
                "nothing was quarantined");
    }),
    DELETE_AND_CREATE(Map.of("deleted.topic.retention.ms", "0"), SweptOperation::deleteAndCreate),
    DELETE_AND_PURGE(Map.of("deleted.topic.retention.ms", "1000"), SweptOperation::deleteAndCreate),
    UNDELETE(Map.of("deleted.topic.retention.ms", "600000"), c -> {
        // A deleted topic's log is given up if there is no space to retain it.
        ScriptedPartition events = c.isLackOfSpace() ? filled(c, VICTIM, PEER) : filled(c, VICTIM);
        var address = new DeletedTopicAddress("events", events.topicId());
        c.arm();
        c.script.deleteTopic("events");
        c.script.run(200);
        c.use(c.script.undelete(address, "restored"));
        c.write(1);
    }),
    JOIN(c -> {
        filled(c, PEER);
        join(c);
    }),
    LEAVE(c -> {
        filled(c, VICTIM);
        c.arm();
        c.reassignTo(PEER);
        awaitCopies(c, 0);
    }),
    MOVE(c -> move(c, filled(c, VICTIM))),
    MOVE_TIERED(c -> move(c, offloaded(c, VICTIM))),
    UPLOAD(c -> {
        offloaded(c, VICTIM);
        c.arm();
        c.write(3);
        c.script.run(600);
    }),
    JOIN_FROM_BUCKET(c -> {
        offloaded(c, PEER);
        join(c);
    }),
    RECALL(c -> {
        ScriptedPartition events = offloaded(c, VICTIM);
        c.arm();
        events.configure(Map.of("remote.storage.enable", "false"));
        c.script.await("the head is removed", () -> !events.hasHead());
    }),
    REPAIR(Map.of("log.scrub.interval.ms", "1000", "log.journal.bytes", "0"), c -> {
        corruptFirstSegment(c);
        c.arm();
        c.script.run(2_000);
        c.victim.brokerDisk().heal();
        c.script.run(12_000); // Longer than the backoff after a failed repair.
    }),
    STOP(c -> {
        filled(c, VICTIM);
        c.arm();
        stop(c);
        c.victim.start();
    }),
    START_AFTER_POWER_CUT(c -> {
        filled(c, VICTIM);
        c.victim.cutPower();
        start(c);
    }),
    START_AND_REBUILD(c -> {
        corruptFirstSegment(c);
        c.script.kill(VICTIM);
        start(c);
    }),
    START_AND_UPGRADE(c -> {
        filled(c, VICTIM);
        stop(c);
        try {
            for (Path directory : c.victim.drives().logDirs()) {
                leaveAsRelease3Does(c.victim.disk(), directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start(c);
    });

    /** Node configs. */
    final Map<String, String> settings;

    private final Consumer<ErrorCase> steps;

    SweptOperation(Consumer<ErrorCase> steps) {
        this(Map.of(), steps);
    }

    SweptOperation(Map<String, String> settings, Consumer<ErrorCase> steps) {
        this.settings = settings;
        this.steps = steps;
    }

    void run(ErrorCase in) {
        steps.accept(in);
    }

    /** Whether the process is starting or ending anyway, so that an error may end it. */
    boolean restarts() {
        return compareTo(STOP) >= 0;
    }

    private static ScriptedPartition filled(ErrorCase c, Integer... replicas) {
        c.create(Map.of(), replicas);
        c.write(4);
        return c.partition();
    }

    private static ScriptedPartition offloaded(ErrorCase c, int replica) {
        c.create(Map.of("remote.storage.enable", "true"), replica);
        c.write(4);
        c.partition().awaitOffloaded();
        return c.partition();
    }

    private static void deleteRecords(ErrorCase c) {
        for (int attempt = 0; c.partition().deleteRecords(3).errorCode() != 0; attempt++) {
            assertTrue(attempt < 300, "the records cannot be deleted");
            c.script.run(100);
        }
        List.of("key 0", "key 1", "key 2").forEach(c.expected::remove);
        c.script.run(300);
    }

    private static void deleteAndCreate(ErrorCase c) {
        filled(c, VICTIM);
        c.arm();
        c.script.deleteTopic("events");
        c.create(Map.of(), VICTIM);
        c.write(1);
        awaitCopies(c, 1);
    }

    /** After a restart, a log that was not deleted stays as a stray. */
    private static void awaitCopies(ErrorCase c, int copies) {
        if (c.isShortage()) {
            c.script.await("the old log is deleted", () -> c.copies().size() == copies);
        } else {
            c.script.run(2_000);
        }
    }

    private static void join(ErrorCase c) {
        c.write(1);
        c.arm();
        c.reassignTo(VICTIM);
    }

    /** A move that fails is abandoned, so this requests it until it succeeds. */
    private static void move(ErrorCase c, ScriptedPartition events) {
        c.write(1);
        Path from = events.replica(VICTIM).log().directory();
        Path to = c.victim.drives().logDirs().stream()
                .filter(directory -> !from.startsWith(directory))
                .findFirst()
                .orElseThrow();
        c.arm();
        for (int attempt = 0; !isIn(events.findReplica(VICTIM), to); attempt++) {
            assertTrue(attempt < 100, "the replica does not move");
            BrokerCore broker = c.victim.broker();
            if (broker != null) {
                broker.replicas().moveReplica("events", 0, Optional.of(events.topicId()), to.toString(), _ -> {});
            }
            c.script.run(300);
        }
    }

    private static boolean isIn(Optional<PartitionAccess> replica, Path directory) {
        return replica.filter(open -> open.log().directory().startsWith(directory))
                .isPresent();
    }

    private static void corruptFirstSegment(ErrorCase c) {
        Path log = filled(c, PEER, VICTIM).replica(VICTIM).log().directory();
        try {
            c.victim.disk().flipBit(log.resolve("00000000000000000000.log"), 120 * Byte.SIZE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void stop(ErrorCase c) {
        int starts = c.victim.startCount();
        c.victim.stop();
        c.script.await("it has stopped", () -> !c.victim.isUp() || c.victim.startCount() > starts);
    }

    private static void start(ErrorCase c) {
        c.arm();
        c.script.start(VICTIM);
        c.script.cluster.awaitInSync();
    }

    private static void leaveAsRelease3Does(Disk disk, Path directory) throws IOException {
        new Journal(disk, directory).setVisible(false);
        disk.delete(directory.resolve(FormatMigration.FORMAT_FILE));
        disk.rename(directory.resolve(ServedOffset.COPY), directory.resolve(".served-offset.copy"));
        for (Path entry : disk.list(directory)) {
            if (disk.isDirectory(entry)) {
                disk.delete(entry.resolve("replica.state"));
                disk.syncDirectory(entry);
            }
        }
        disk.syncDirectory(directory);
    }
}
