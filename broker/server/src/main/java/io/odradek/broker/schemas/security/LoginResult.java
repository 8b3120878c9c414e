package io.odradek.broker.schemas.security;

import io.odradek.wire.plugin.PluginPrincipal;

/** The result of checking a caller's credentials. */
sealed interface LoginResult {
    /**
     * @param mechanism a SASL mechanism, or the security protocol without SASL
     * @param byToken whether the credentials are a delegation token's
     * @param expiryMs when they must be checked again at the latest, in epoch milliseconds
     */
    record Accepted(PluginPrincipal principal, String mechanism, boolean byToken, long expiryMs)
            implements LoginResult {}

    /** @param reason for the audit log, never for the client */
    record Rejected(String mechanism, String claimedUser, String reason) implements LoginResult {
        /** It is cached, and the client chooses the name's length. */
        public Rejected {
            claimedUser = claimedUser.substring(0, Math.min(claimedUser.length(), 256));
        }
    }

    /** The credentials cannot be checked now. */
    record Deferred(String reason) implements LoginResult {}
}
