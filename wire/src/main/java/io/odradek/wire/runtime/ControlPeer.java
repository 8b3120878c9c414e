package io.odradek.wire.runtime;

import io.grpc.Attributes;
import java.util.Optional;

/** The other end of a connection to a controller listener that authenticates. Thread-safe. */
public interface ControlPeer {
    /** Where gRPC keeps it, among the attributes of a connection. */
    Attributes.Key<ControlPeer> KEY = Attributes.Key.create("odradek-control-peer");

    /** Some node, whichever. */
    int ANY_NODE = -1;

    /** Why the peer may not act as {@code node} now; empty if it may. */
    Optional<String> flaw(int node);
}
