package io.odradek.sim.client;

import io.odradek.wire.message.SyncGroupRequest.SyncGroupRequestAssignment;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Encodes the subscriptions and assignments (version 0) that members of a classic group exchange, and computes a range
 * assignment.
 */
final class ClassicAssignments {
    private static final int BUFFER_BYTES = 4096;

    private ClassicAssignments() {}

    /** Encodes a member's subscription. */
    static ByteBuffer subscription(List<String> topics) {
        ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES).putShort((short) 0).putInt(topics.size());
        topics.forEach(topic -> string(bytes, topic));
        return bytes.putInt(-1).flip();
    }

    private static void string(ByteBuffer bytes, String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        bytes.putShort((short) utf8.length).put(utf8);
    }

    /** Assigns contiguous, nearly equal ranges in the order of the member ids. */
    static List<SyncGroupRequestAssignment> range(List<String> members, List<SimPartition> partitions) {
        List<String> order = members.stream().sorted().toList();
        List<SyncGroupRequestAssignment> all = new ArrayList<>();
        for (int i = 0; i < order.size(); i++) {
            int from = i * partitions.size() / order.size();
            int to = (i + 1) * partitions.size() / order.size();
            all.add(new SyncGroupRequestAssignment(order.get(i), bytes(partitions.subList(from, to))));
        }
        return all;
    }

    private static ByteBuffer bytes(List<SimPartition> partitions) {
        Map<String, List<SimPartition>> topics = partitions.stream()
                .collect(Collectors.groupingBy(SimPartition::topic, TreeMap::new, Collectors.toList()));
        ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES).putShort((short) 0).putInt(topics.size());
        topics.forEach((topic, some) -> {
            string(bytes, topic);
            bytes.putInt(some.size());
            some.forEach(at -> bytes.putInt(at.partition()));
        });
        return bytes.putInt(-1).flip();
    }

    /** An empty buffer is an empty assignment. */
    static Set<SimPartition> read(ByteBuffer assignment) {
        ByteBuffer bytes = assignment.duplicate();
        Set<SimPartition> partitions = new TreeSet<>();
        if (!bytes.hasRemaining()) {
            return partitions;
        }
        bytes.getShort();
        for (int topics = bytes.getInt(); topics > 0; topics--) {
            byte[] name = new byte[bytes.getShort()];
            bytes.get(name);
            for (int some = bytes.getInt(); some > 0; some--) {
                partitions.add(new SimPartition(new String(name, StandardCharsets.UTF_8), bytes.getInt()));
            }
        }
        return partitions;
    }
}
