package io.odradek.wire.runtime;

import io.grpc.Attributes;
import java.util.Optional;

/** The authenticated peer of a connection to a controller listener. Thread-safe. */
public interface ControlPeer {
    /** The gRPC connection attribute that holds it. */
    Attributes.Key<ControlPeer> KEY = Attributes.Key.create("odradek-control-peer");

    /** Matches any node id. */
    int ANY_NODE = -1;

    /** Why the peer may not act as {@code node} now; empty if it may. */
    Optional<String> flaw(int node);
}
