package io.odradek.sim.check;

import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordIterator;
import io.odradek.sim.client.RecordDecoder;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.ShareEvent.DeadLetter;
import io.odradek.sim.client.ShareEvent.RecordPosition;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.SimHost;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Reads the broker state that the share group checkers need and that clients cannot see. */
public final class ShareGroupInspector {
    private static final String PREFIX = "__dlq.errors.";

    private ShareGroupInspector() {}

    /** Returns all committed dead-letter records. Call it after the cluster has converged. */
    public static List<DeadLetter> deadLetters(List<SimHost> hosts) {
        List<DeadLetter> deadLetters = new ArrayList<>();
        ReplicaInspector.each(hosts, (host, replica) -> {
            if (replica.topic().equals(ShareGroupPlan.DEAD_LETTERS)
                    && replica.replica().checkLeader(-1) == ErrorCode.NONE) {
                ReplicaInspector.eachBatch(
                        ReplicaInspector.read(host, replica, replica.replica().highWatermark()),
                        batch -> new RecordIterator(batch, 1 << 20)
                                .forEachRemaining(record -> deadLetters.add(toDeadLetter(record))));
            }
        });
        return deadLetters;
    }

    private static DeadLetter toDeadLetter(LogRecord record) {
        Map<String, String> headers = RecordDecoder.headers(record);
        UnaryOperator<String> header = name -> headers.getOrDefault(PREFIX + name, "");
        if (!header.apply("group").equals(ShareGroupPlan.GROUP)
                || header.apply("message").isEmpty()) {
            throw new ClusterChecker.Violation(
                    DeadLettersWhereDue.class, "a dead-letter record has invalid headers: " + headers);
        }
        SimPartition at = new SimPartition(header.apply("topic"), Integer.parseInt(header.apply("partition")));
        ByteBuffer value = record.value();
        return new DeadLetter(
                new RecordPosition(at, Long.parseLong(header.apply("offset"))),
                Integer.parseInt(header.apply("delivery.count")),
                value == null ? null : RecordId.read(value),
                record.timestamp());
    }
}
