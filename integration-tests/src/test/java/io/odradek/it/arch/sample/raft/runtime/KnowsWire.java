package io.odradek.it.arch.sample.raft.runtime;

import io.odradek.it.arch.sample.wire.api.Frame;

/** Violation: raft may depend only on log-storage. */
public final class KnowsWire {
    public void use(Frame frame) {
        frame.read();
    }
}
