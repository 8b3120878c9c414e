package io.odradek.http.console.access;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.AccessTokenResponse;
import com.nimbusds.oauth2.sdk.token.BearerAccessToken;
import java.text.ParseException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A response of the provider's token endpoint. The console does not validate the access token; the brokers do. Pure.
 *
 * @param lifetimeMs how long the access token is valid
 */
record OidcTokens(
        String access,
        long lifetimeMs,
        @Nullable String refresh,
        @Nullable String id) {
    private static final int MAX_TOKEN_CHARS = 32 << 10;
    private static final long DEFAULT_LIFETIME_MS = 300_000;

    /** RFC 6750, section 2.1. None of these characters needs escaping in a JAAS configuration. */
    private static final Pattern BEARER_TOKEN = Pattern.compile("[\\w.~+/-]++=*+");

    static OidcTokens of(AccessTokenResponse response, Instant now) throws ParseException {
        BearerAccessToken bearer = response.getTokens().getBearerAccessToken();
        String access = bearer == null ? null : bounded(bearer.getValue());
        if (bearer == null || access == null || !BEARER_TOKEN.matcher(access).matches()) {
            throw new ParseException("it has no bearer access token", 0);
        }
        long statedMs =
                bearer.getLifetime() > 0 ? TimeUnit.SECONDS.toMillis(bearer.getLifetime()) : DEFAULT_LIFETIME_MS;
        long lifetimeMs = claims(access)
                .map(JWTClaimsSet::getExpirationTime)
                .map(expiry -> expiry.toInstant().toEpochMilli() - now.toEpochMilli())
                .orElse(statedMs);
        return new OidcTokens(
                access,
                lifetimeMs,
                bounded(response.getTokens().getRefreshToken()),
                bounded(response.getCustomParameters().get("id_token")));
    }

    private static @Nullable String bounded(@Nullable Object token) throws ParseException {
        String text = Objects.toString(token, "");
        if (text.length() > MAX_TOKEN_CHARS) {
            throw new ParseException("a token is longer than %d KiB".formatted(MAX_TOKEN_CHARS >> 10), 0);
        }
        return text.isEmpty() ? null : text;
    }

    /** A claim of the access token; empty if it has none, or is opaque. */
    Optional<String> accessClaim(String name) {
        return claims(access).map(claims -> claims.getClaim(name) instanceof String text ? text.strip() : null);
    }

    private static Optional<JWTClaimsSet> claims(String token) {
        try {
            return Optional.of(SignedJWT.parse(token).getJWTClaimsSet());
        } catch (ParseException _) {
            return Optional.empty();
        }
    }

    /** A refresh response need not repeat the refresh and ID tokens. */
    OidcTokens replacing(OidcTokens previous) {
        return new OidcTokens(
                access, lifetimeMs, refresh == null ? previous.refresh : refresh, id == null ? previous.id : id);
    }

    OidcTokens withRefreshTokenOf(OidcTokens next) {
        return new OidcTokens(access, lifetimeMs, next.refresh == null ? refresh : next.refresh, id);
    }

    /** Omits the tokens. */
    @Override
    public String toString() {
        return "OidcTokens";
    }
}
