package io.odradek.log.remote;

import java.util.concurrent.atomic.AtomicLong;

/** Names the objects, pages and roots for one commit. It never returns a key twice. Thread-safe. */
public final class KeyAllocator {
    private final String directory;
    private final long generation;
    private final int leaderEpoch;
    private final AtomicLong next;

    /**
     * @param generation that of the head after the commit: the current one plus 1
     * @param random a new random number, so that two attempts at one commit use different keys
     */
    public KeyAllocator(String directory, long generation, int leaderEpoch, long random) {
        this.directory = directory;
        this.generation = generation;
        this.leaderEpoch = leaderEpoch;
        this.next = new AtomicLong(random);
    }

    String next(long offset, RemoteKey.Kind kind) {
        return new RemoteKey(directory, offset, generation, leaderEpoch, next.getAndIncrement(), kind).toString();
    }

    /** Whether {@code key} was written for another commit in this directory, so that a sweep may delete it. */
    boolean isOfAnotherCommit(RemoteKey key) {
        return key.directory().equals(directory)
                && (key.generation() != generation || key.leaderEpoch() != leaderEpoch);
    }
}
