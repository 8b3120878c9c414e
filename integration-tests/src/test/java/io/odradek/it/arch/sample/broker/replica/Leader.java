package io.odradek.it.arch.sample.broker.replica;

/** Violation: forms a class cycle with {@link Follower} inside one package. */
public final class Leader {
    /** A cycle with a nested class is allowed. */
    static final class Progress {
        void of(Leader leader) {
            leader.hear(new Follower());
        }
    }

    void hear(Follower follower) {
        follower.tell(this);
    }
}
