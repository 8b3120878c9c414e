package io.odradek.it.history;

import java.util.ArrayList;
import java.util.List;

/**
 * The partition takeovers and offset commits of one consumer group. Thread-safe: the methods that members use are
 * synchronized.
 */
public final class GroupHistory {
    /** The offset at which a partition's new owner started reading. */
    public record Start(String member, Partition partition, long ownedNanos, long firstOffset) {}

    /**
     * An offset commit of a member.
     *
     * @param offset the next offset to read
     * @param doneNanos when the response arrived or, without a response, the time after which the commit can no
     *     longer take effect
     * @param acknowledged whether it was acknowledged without an error
     */
    public record Commit(
            String member, Partition partition, long offset, long startNanos, long doneNanos, boolean acknowledged) {}

    private final String name;
    private final List<Start> starts = new ArrayList<>();
    private final List<Commit> commits = new ArrayList<>();

    public GroupHistory(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    public synchronized void add(Start start) {
        starts.add(start);
    }

    public synchronized void add(Commit commit) {
        commits.add(commit);
    }

    public synchronized List<Start> starts() {
        return List.copyOf(starts);
    }

    public synchronized List<Commit> commits() {
        return List.copyOf(commits);
    }
}
