package io.odradek.broker.control;

/** What a connection to the controller listener has proved. */
public sealed interface PeerIdentity {
    /**
     * @param principal such as {@code User:node-1}
     * @param host its IP address
     */
    record Authenticated(String principal, String host) implements PeerIdentity {}

    /** @param reason it has no principal, as a clause */
    record Unknown(String reason) implements PeerIdentity {}
}
