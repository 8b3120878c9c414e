package io.odradek.raft.runtime;

import io.odradek.raft.Entry;
import io.odradek.raft.core.Output;
import java.util.ArrayDeque;
import java.util.List;

/** Derives a {@link RaftActivity} from the outputs of the Raft core. Confined to the node's event loop. */
final class RaftActivityCounter {
    private record Uncommitted(long lastIndex, long appendedNanos) {}

    /** Bounded by the leader's limit on uncommitted entries. */
    private final ArrayDeque<Uncommitted> uncommitted = new ArrayDeque<>();

    private long appended;
    private long fetched;
    private long commits;
    private long commitNanos;

    /**
     * @param leader whether the node is the leader after the step that produced {@code output}
     */
    void count(Output output, boolean leader, long nowNanos) {
        switch (output) {
            case Output.Append(int _, List<Entry> entries)
            when leader && !entries.isEmpty() -> {
                appended += entries.size();
                uncommitted.add(new Uncommitted(entries.getLast().index(), nowNanos));
            }
            case Output.Append(int _, List<Entry> entries) -> fetched += entries.size();
            case Output.Committed(long index) -> {
                while (!uncommitted.isEmpty() && uncommitted.getFirst().lastIndex <= index) {
                    commits++;
                    commitNanos += nowNanos - uncommitted.removeFirst().appendedNanos;
                }
            }
            case Output.LeadsNoMore _ -> uncommitted.clear();
            default -> {}
        }
    }

    RaftActivity totals(int votedFor) {
        return new RaftActivity(votedFor, appended, fetched, commits, commitNanos);
    }
}
