package io.odradek.http.console.access;

import io.odradek.http.server.HttpError;
import java.util.function.LongSupplier;

/**
 * The tokens of one signed-in user. Thread-safe: synchronized, so that concurrent requests use a refresh token only
 * once.
 */
final class OidcSession implements ConsoleSessions.User {
    /** A token is refreshed this long before it expires, so that it outlasts the request that uses it. */
    private static final long REFRESH_MARGIN_MS = 30_000;

    private static final long REFRESH_BACKOFF_MS = 5_000;

    private final String user;
    private final String subject;
    private OidcTokens tokens;
    private long expiresMs;
    private long refreshMs;

    /**
     * @param user the name under which the brokers know the user
     * @param subject the subject of the ID token
     */
    OidcSession(String user, String subject, OidcTokens tokens, long nowMs) {
        this.user = user;
        this.subject = subject;
        this.tokens = tokens;
        schedule(nowMs);
    }

    @Override
    public String user() {
        return user;
    }

    synchronized OidcTokens tokens() {
        return tokens;
    }

    /**
     * Returns a valid access token, and refreshes it if necessary. While the provider is unavailable, the current token
     * is used until it expires.
     *
     * @throws HttpError with status 401 if the session must end
     */
    synchronized String accessToken(OidcProvider provider, String userClaim, LongSupplier clockMs) {
        String refreshToken = tokens.refresh();
        if (refreshToken != null && clockMs.getAsLong() >= refreshMs) {
            try {
                // Stored first: the provider may have invalidated the previous refresh token.
                OidcTokens fresh = provider.refresh(refreshToken);
                tokens = tokens.withRefreshTokenOf(fresh);
                requireSameUser(fresh, provider, userClaim);
                tokens = fresh.replacing(tokens);
                schedule(clockMs.getAsLong());
            } catch (HttpError e) {
                if (e.status() == 401) {
                    tokens = new OidcTokens(tokens.access(), 0, null, tokens.id());
                    expiresMs = Long.MIN_VALUE;
                    throw e;
                }
                refreshMs = clockMs.getAsLong() + REFRESH_BACKOFF_MS;
            }
        }
        if (clockMs.getAsLong() < expiresMs) {
            return tokens.access();
        }
        throw tokens.refresh() == null
                ? new HttpError(401, "The access token has expired: sign in again.")
                : new HttpError(
                        502, "The access token has expired, and the identity provider did not renew it: try again.");
    }

    private void requireSameUser(OidcTokens fresh, OidcProvider provider, String userClaim) {
        if (!fresh.accessClaim(userClaim).orElse(user).equals(user)
                || (fresh.id() != null
                        && !provider.validator().subject(fresh.id(), null).equals(subject))) {
            throw new HttpError(401, "The identity provider renewed the session for another user: sign in again.");
        }
    }

    private void schedule(long nowMs) {
        expiresMs = nowMs + tokens.lifetimeMs();
        refreshMs = expiresMs - Math.min(REFRESH_MARGIN_MS, tokens.lifetimeMs() / 2);
    }
}
