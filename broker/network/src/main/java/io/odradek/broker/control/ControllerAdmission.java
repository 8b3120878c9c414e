package io.odradek.broker.control;

import java.util.Optional;

/**
 * Decides which peers may use the controller listener. Its decisions can change at any time. Thread-safe and
 * non-blocking.
 */
public interface ControllerAdmission {
    /** Whether a listener with TLS also accepts plaintext connections. */
    boolean allowsPlaintext();

    /**
     * Why {@code peer} may not act as {@code node}; empty if it may.
     *
     * @param node a node id, or -1 for any node
     */
    Optional<String> denialReason(PeerIdentity peer, int node);
}
