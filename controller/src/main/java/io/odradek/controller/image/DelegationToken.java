package io.odradek.controller.image;

import java.util.List;

/**
 * Lets whoever holds it act for its owner, for a while (KIP-48). What he shows for it is not here:
 * {@link TokenSecret} makes it of the token's id. Times are in ms since 1970.
 *
 * @param requester who asked for it; somebody else than the owner may (KIP-373)
 * @param maxMs no renewal goes beyond
 */
public record DelegationToken(
        Principal owner, Principal requester, List<Principal> renewers, long issuedMs, long maxMs, long expiryMs) {
    public DelegationToken {
        renewers = List.copyOf(renewers);
    }

    public boolean isExpired(long nowMs) {
        return Math.min(maxMs, expiryMs) < nowMs;
    }

    /** Whether {@code principal} may say when it expires. */
    public boolean isRenewableBy(Principal principal) {
        return principal.equals(owner) || renewers.contains(principal);
    }

    /** Whether it is one of those that {@code principal} may always see. */
    public boolean isVisibleTo(Principal principal) {
        return isRenewableBy(principal) || principal.equals(requester);
    }

    public DelegationToken withExpiry(long atMs) {
        return new DelegationToken(owner, requester, renewers, issuedMs, maxMs, atMs);
    }
}
