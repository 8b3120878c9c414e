package io.odradek.raft.core;

/** The durability condition that must hold before a Raft message may be sent. */
public sealed interface After {

    /** No condition: the message acknowledges nothing. */
    record Now() implements After {}

    /**
     * The vote of {@code term} and the log through {@code index} are fsynced. If the term changes first, the message is
     * dropped, because what it acknowledges may no longer hold.
     */
    record Flushed(int term, long index) implements After {}

    After NOW = new Now();
}
