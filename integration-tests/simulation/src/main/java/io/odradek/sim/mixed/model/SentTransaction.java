package io.odradek.sim.mixed.model;

/** What is known about the outcome of a transaction. Without a commit request it is open or aborted. */
public final class SentTransaction {
    private long commitRequestedMs = Long.MAX_VALUE;
    private boolean committed;
    private boolean open = true;

    /** Stands in for the transaction of a non-transactional write, which is committed from the start. */
    public static SentTransaction none() {
        SentTransaction none = new SentTransaction();
        none.requestCommit(0);
        none.confirmCommit();
        return none;
    }

    public void requestCommit(long nowMs) {
        commitRequestedMs = nowMs;
        open = false;
    }

    /** The coordinator confirmed the commit, or a reader saw part of the transaction, so all of it must be visible. */
    public void confirmCommit() {
        committed = true;
    }

    /** The producer aborts the transaction or stops waiting for its outcome. */
    public void abandon() {
        open = false;
    }

    boolean isOpen() {
        return open;
    }

    boolean isCommitted() {
        return committed;
    }

    boolean mayBeCommittedAt(long ms) {
        return commitRequestedMs <= ms;
    }

    @Override
    public String toString() {
        if (commitRequestedMs == Long.MAX_VALUE) {
            return open ? "open" : "aborted";
        }
        return committed ? "committed" : "in doubt";
    }
}
