package io.odradek.wire.apache;

import io.odradek.wire.TestSeeds;

/** Generates a random serialized message for every message type and version of the current Apache release. */
public final class ApacheMessages {
    private final long seed;

    public ApacheMessages(long seed) {
        this.seed = seed;
    }

    public interface Visitor {
        void visit(String message, short version, byte[] bytes);
    }

    public void each(Visitor visitor) {
        Oracle oracle = Oracles.current();
        for (String message : Oracles.messages(Oracles.CURRENT_JAR)) {
            Oracle.Versions versions = oracle.versions(message);
            for (short v = (short) versions.min(); v <= versions.max(); v++) {
                byte[] bytes = oracle.random(message, v, TestSeeds.random(seed, message, v, 0));
                visitor.visit(message, v, bytes);
            }
        }
    }
}
