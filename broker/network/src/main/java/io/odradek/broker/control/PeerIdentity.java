package io.odradek.broker.control;

/** The result of authenticating a connection to the controller listener. */
public sealed interface PeerIdentity {
    /**
     * @param principal such as {@code User:node-1}
     * @param host its IP address
     */
    record Authenticated(String principal, String host) implements PeerIdentity {}

    /**
     * @param reason the reason why the peer has no principal, as a clause
     */
    record Unknown(String reason) implements PeerIdentity {}
}
