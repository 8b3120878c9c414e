package io.odradek.it.matrix;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks the records that one client was told to send, reported as acknowledged, and read. Records are numbered per
 * lane; a lane is one record key, so its records are in one partition and ordered.
 *
 * <p>Thread-safe: every method is synchronized.
 */
final class RecordTracker {
    static final int LANES = 8;

    private final String prefix;
    private final int[] sent = new int[LANES];
    private final BitSet[] acked = sets();
    private final BitSet[] read = sets();
    private final Map<String, Member> members = new TreeMap<>();
    private final List<String> errors = new ArrayList<>();

    /** What one consumer read, by partition and offset. */
    private static final class Member {
        final Map<Integer, TreeMap<Long, String>> partitions = new HashMap<>();
        final int[] newest = new int[LANES];
        int reads;
    }

    /**
     * @param prefix the prefix of every value
     */
    RecordTracker(String prefix) {
        this.prefix = prefix;
    }

    private static BitSet[] sets() {
        var sets = new BitSet[LANES];
        for (int i = 0; i < LANES; i++) {
            sets[i] = new BitSet();
        }
        return sets;
    }

    /** The next input line for the producer: the lane's key and its next value. */
    synchronized String next(int lane) {
        return "lane-" + lane + " " + prefix + "/" + lane + "/" + sent[lane]++;
    }

    /** Processes a line of the producer's output. */
    synchronized void produced(String line) {
        if (line.startsWith("acked ")) {
            long id = parse(line.substring(6));
            if (id >= 0) {
                acked[lane(id)].set(number(id));
            }
        }
    }

    /** Processes a line of a consumer's output. */
    synchronized void consumed(String member, String line) {
        String[] parts = line.split(" ", 4);
        if (parts.length != 4 || !parts[0].equals("read")) {
            return;
        }
        long id = parse(parts[3]);
        if (id < 0) {
            errors.add(member + " read an unexpected value: " + parts[3]);
            return;
        }
        Member m = members.computeIfAbsent(member, name -> new Member());
        var offsets = m.partitions.computeIfAbsent(Integer.valueOf(parts[1]), p -> new TreeMap<>());
        long offset = Long.parseLong(parts[2]);
        if (!offsets.containsKey(offset) && !offsets.isEmpty() && offset < offsets.lastKey()) {
            errors.add(member + " read offset " + offset + " of partition " + parts[1] + " after " + offsets.lastKey());
        }
        offsets.put(offset, parts[3]);
        m.reads++;
        m.newest[lane(id)] = Math.max(m.newest[lane(id)], number(id) + 1);
        read[lane(id)].set(number(id));
    }

    synchronized int reads(String member) {
        Member m = members.get(member);
        return m == null ? 0 : m.reads;
    }

    /** The number of records sent on each lane so far, as a baseline for detecting progress. */
    synchronized int[] mark() {
        return sent.clone();
    }

    /** The number of lanes with an acknowledged record that was sent after the mark. */
    synchronized int lanesAckedAfter(int[] mark) {
        int lanes = 0;
        for (int i = 0; i < LANES; i++) {
            lanes += acked[i].length() > mark[i] ? 1 : 0;
        }
        return lanes;
    }

    /** The number of lanes on which the consumer read a record that was sent after the mark. */
    synchronized int lanesReadAfter(String member, int[] mark) {
        Member m = members.get(member);
        int lanes = 0;
        for (int i = 0; m != null && i < LANES; i++) {
            lanes += m.newest[i] > mark[i] ? 1 : 0;
        }
        return lanes;
    }

    /** The number of records in the log that no consumer has read yet. */
    synchronized int unread(List<List<String>> log) {
        int unread = 0;
        for (List<String> partition : log) {
            for (String value : partition) {
                long id = parse(value);
                unread += id >= 0 && !read[lane(id)].get(number(id)) ? 1 : 0;
            }
        }
        return unread;
    }

    synchronized int acknowledged() {
        return count(acked);
    }

    /** The number of sent records that were not read yet, or with {@code hasConsumer} false not acknowledged. */
    synchronized int backlog(boolean hasConsumer) {
        return Arrays.stream(sent).sum() - count(hasConsumer ? read : acked);
    }

    private static int count(BitSet[] lanes) {
        return Arrays.stream(lanes).mapToInt(BitSet::cardinality).sum();
    }

    /** Violations on the producer side: acknowledged records that are missing from the log, and reordered records. */
    synchronized List<String> producerFaults(List<List<String>> log) {
        var faults = new ArrayList<String>();
        BitSet[] found = sets();
        for (int p = 0; p < log.size(); p++) {
            for (String value : log.get(p)) {
                long id = parse(value);
                if (id < 0) {
                    faults.add("an unexpected record in the log: " + value);
                } else if (!found[lane(id)].get(number(id))) {
                    if (found[lane(id)].length() > number(id)) {
                        faults.add(value + " appears after number " + (found[lane(id)].length() - 1));
                    }
                    found[lane(id)].set(number(id));
                }
            }
        }
        for (int i = 0; i < LANES; i++) {
            var lost = (BitSet) acked[i].clone();
            lost.andNot(found[i]);
            if (!lost.isEmpty()) {
                faults.add("acknowledged, not in the log: lane " + i + ", numbers " + lost);
            }
        }
        return faults;
    }

    /** Violations on the consumer side: records that were skipped, differ from the log, or arrived out of order. */
    synchronized List<String> consumerFaults(List<List<String>> log) {
        var faults = new ArrayList<>(errors);
        Set<String> all = new HashSet<>();
        members.forEach((name, member) -> member.partitions.forEach((p, offsets) -> offsets.forEach((offset, value) -> {
            all.add(p + "/" + offset);
            String actual = at(log.get(p), offset);
            if (!actual.equals(value)) {
                faults.add("%s read %s at offset %d of partition %d, where the log has %s"
                        .formatted(name, value, offset, p, actual));
            }
        })));
        for (int p = 0; p < log.size(); p++) {
            for (int offset = 0; offset < log.get(p).size(); offset++) {
                if (!all.contains(p + "/" + offset)) {
                    faults.add("no consumer read offset " + offset + " of partition " + p);
                }
            }
        }
        return faults;
    }

    private static String at(List<String> partition, long offset) {
        return offset < partition.size() ? partition.get((int) offset) : "nothing";
    }

    /** Packs a value's lane and number into one long; returns -1 for any other text. */
    private long parse(String value) {
        String[] parts = value.split("/");
        if (parts.length != 3 || !parts[0].equals(prefix)) {
            return -1;
        }
        return Long.parseLong(parts[1]) << 32 | Long.parseLong(parts[2]);
    }

    private static int lane(long id) {
        return (int) (id >> 32);
    }

    private static int number(long id) {
        return (int) id;
    }
}
