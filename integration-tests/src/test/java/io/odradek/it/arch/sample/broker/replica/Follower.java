package io.odradek.it.arch.sample.broker.replica;

/** Violation: forms a class cycle with {@link Leader} inside one package. */
public final class Follower {
    void tell(Leader leader) {
        new Leader.Progress().of(leader);
    }
}
