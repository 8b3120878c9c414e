package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.integrity.IntegrityIncidents.Kind;
import io.odradek.log.io.FlakyDisk.Errno;
import io.odradek.sim.node.SimHost;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One run of a {@link SweptOperation}, in which a broker's file system calls fail from a given one on. Afterwards that
 * broker alone must serve exactly the acknowledged records, also after a power cut.
 */
final class ErrorCase {
    static final int VICTIM = 4;
    static final int PEER = 5;

    private static final long OPERATOR_NANOS = 1_000_000_000;

    final TieredScript script;
    final SimHost victim;
    final Errno error;

    /** The last acknowledged value of each key, in offset order. */
    final Map<String, String> expected = new LinkedHashMap<>();

    private final SweptOperation operation;
    private final int skip;
    private final int count;
    private @Nullable ScriptedPartition partition;
    private ScriptedProducer producer;
    private int written;
    private long failuresSeen;

    /** {@code count} calls fail, after {@code skip} that could have. */
    ErrorCase(SweptOperation operation, Errno error, int skip, int count) {
        var settings = new HashMap<>(operation.settings);
        settings.putAll(Map.of("min.insync.replicas", "1", "auto.leader.rebalance.enable", "false"));
        this.script = new TieredScript(settings, PEER, 2);
        script.retriesCreations = true;
        this.victim = script.host(VICTIM);
        this.producer = script.producer();
        this.operation = operation;
        this.error = error;
        this.skip = skip;
        this.count = count;
    }

    /** Returns false if the operation ended before the error. */
    boolean run() {
        operation.run(this);
        victim.brokerDisk().heal();
        if (victim.brokerDisk().failures() == 0) {
            return false;
        }
        script.run(5_500); // Until the next checkpoint.
        script.cluster.awaitInSync();
        if (!partition().state().replicas().equals(List.of(VICTIM))) {
            reassignTo(VICTIM);
        }
        write(1);
        assertEquals(List.copyOf(expected.values()), partition().values(true));
        assertFalse(TieredRestartTest.incidents(script, VICTIM).contains(Kind.LOST));
        if (isShortage()) {
            assertFalse(victim.hasFailedDirectory());
            assertEquals(List.of(partition().replica(VICTIM).log().directory()), copies());
        }

        victim.cutPower();
        script.start(VICTIM);
        script.cluster.awaitInSync();
        write(1);
        assertEquals(List.copyOf(expected.values()), partition().values(true));
        assertFalse(TieredRestartTest.incidents(script, VICTIM).contains(Kind.LOST));
        return true;
    }

    /** Every directory with segments of the topic, except in the quarantine. */
    List<Path> copies() {
        return victim.disk().files().stream()
                .map(Path::toString)
                .filter(file -> file.matches(".*/(events|restored)-0.*\\.log") && !file.contains("quarantine"))
                .map(file -> Objects.requireNonNull(Path.of(file).getParent()))
                .distinct()
                .toList();
    }

    boolean isShortage() {
        return error != Errno.EIO && error != Errno.EACCES;
    }

    boolean isLackOfSpace() {
        return error == Errno.ENOSPC || error == Errno.EDQUOT;
    }

    /** The calls count from here on. */
    void arm() {
        victim.brokerDisk().fail(error, skip, count);
        watch();
    }

    /** An operator, who restarts a running broker only for a failed directory or a missing permission. */
    private void watch() {
        script.cluster.world.scheduler().after(OPERATOR_NANOS, () -> {
            long failures = victim.brokerDisk().failures();
            if (victim.hasFailedDirectory() || (error == Errno.EACCES && failures > failuresSeen)) {
                assertFalse(isShortage(), "a shortage has taken a log directory offline");
                victim.kill();
            }
            if (failures > 0 && !victim.isUp()) {
                assertTrue(!isShortage() || operation.restarts(), "a shortage has ended the process");
                victim.start();
            }
            failuresSeen = failures;
            watch();
        });
    }

    ScriptedPartition partition() {
        return Objects.requireNonNull(partition);
    }

    /** The topic is not tiered unless {@code configs} says so. */
    ScriptedPartition create(Map<String, String> configs, Integer... replicas) {
        var all = new HashMap<>(configs);
        all.putIfAbsent("remote.storage.enable", "false");
        expected.clear();
        return use(script.createTopic("events", List.of(List.of(replicas)), all).getFirst());
    }

    ScriptedPartition use(ScriptedPartition next) {
        partition = next;
        producer = script.producer();
        return next;
    }

    void reassignTo(Integer... replicas) {
        partition().reassign(List.of(replicas));
        script.await(
                "the reassignment ends", () -> partition().state().replicas().equals(List.of(replicas)));
    }

    /** Writes records with new keys, two to a segment. */
    void write(int records) {
        for (int i = 0; i < records; i++) {
            write(producer, "key " + written);
        }
    }

    void write(String key) {
        write(producer, key);
    }

    void write(ScriptedProducer writer, String key) {
        String value = ScriptedPartition.valueAt(written++);
        writer.send(
                partition(),
                batch -> batch.add(script.nowMs(), ScriptedPartition.bytes(key), ScriptedPartition.bytes(value)));
        expected.remove(key);
        expected.put(key, value);
        script.run(60);
    }
}
