package io.odradek.http.console.access;

import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.AccessTokenResponse;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenRevocationRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import io.odradek.http.server.HttpError;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The console's client of an OpenID Connect provider. Its methods block, and throw a {@link HttpError} with
 * status 401 if the provider refuses, or 502 if it is unavailable. Thread-safe: discovery is synchronized.
 */
final class OidcProvider {
    private static final Logger LOG = LoggerFactory.getLogger(OidcProvider.class);
    private static final long DISCOVERY_MAX_AGE_MS = 3_600_000;
    private static final long DISCOVERY_BACKOFF_MS = 2_000;

    private static final Set<String> TOKEN_FIELDS =
            Set.of("access_token", "token_type", "expires_in", "refresh_token", "id_token");

    private record Discovered(OidcMetadata metadata, IdTokenValidator validator) {}

    private final OidcSettings settings;
    private final ClientID clientId;
    private final URI redirectUrl;
    private final OidcHttpClient http;
    private final LongSupplier clockMs;
    private @Nullable Discovered discovered;
    private String discoveryFailure = "";
    private long nextDiscoveryMs = Long.MIN_VALUE;

    OidcProvider(OidcSettings settings, LongSupplier clockMs) {
        this.settings = settings;
        this.clientId = new ClientID(settings.clientId());
        this.redirectUrl = URI.create(settings.redirectUrl());
        this.http = new OidcHttpClient(settings.certificates());
        this.clockMs = clockMs;
    }

    String issuer() {
        return discover().metadata.issuer();
    }

    IdTokenValidator validator() {
        return discover().validator;
    }

    String authorizationUrl(OidcAttempts.Attempt attempt) {
        var request = new AuthenticationRequest.Builder(
                        ResponseType.CODE, Scope.parse(settings.scope()), clientId, redirectUrl)
                .endpointURI(discover().metadata.authorization())
                .state(attempt.state())
                .nonce(attempt.nonce())
                .codeChallenge(attempt.verifier(), CodeChallengeMethod.S256);
        if (!settings.audience().isEmpty()) {
            request.customParameter("audience", settings.audience());
        }
        return request.build().toURI().toString();
    }

    OidcTokens redeem(String code, OidcAttempts.Attempt attempt) {
        return tokens(new AuthorizationCodeGrant(new AuthorizationCode(code), redirectUrl, attempt.verifier()));
    }

    OidcTokens refresh(String refreshToken) {
        return tokens(new RefreshTokenGrant(new RefreshToken(refreshToken)));
    }

    /**
     * Revokes the refresh token (RFC 7009) if the provider supports that, and returns the URL at which the browser ends
     * its session there. A failure is only logged, because the console's session has ended already.
     */
    Optional<String> signOut(OidcTokens tokens) {
        OidcMetadata metadata = discover().metadata;
        if (metadata.revocation() != null && tokens.refresh() != null) {
            try {
                var token = new RefreshToken(tokens.refresh());
                var request = authentication()
                        .map(client -> new TokenRevocationRequest(metadata.revocation(), client, token))
                        .orElseGet(() -> new TokenRevocationRequest(metadata.revocation(), clientId, token));
                int status = http.send(request.toHTTPRequest()).getStatusCode();
                if (status / 100 != 2) {
                    throw new IOException("HTTP status " + status);
                }
            } catch (IOException e) {
                LOG.warn("Failed to revoke a console user's refresh token: {}", e.toString());
            }
        }
        return Optional.ofNullable(metadata.endSession())
                .map(url -> new LogoutRequest(url, idTokenOf(tokens), null, clientId, redirectUrl, null, null)
                        .toURI()
                        .toString());
    }

    private static @Nullable JWT idTokenOf(OidcTokens tokens) {
        try {
            return tokens.id() == null ? null : JWTParser.parse(tokens.id());
        } catch (java.text.ParseException e) {
            throw new IllegalStateException("A session's ID token has been validated", e);
        }
    }

    private OidcTokens tokens(AuthorizationGrant grant) {
        URI url = discover().metadata.token();
        TokenRequest request = authentication()
                .map(client -> new TokenRequest(url, client, grant, null))
                .orElseGet(() -> new TokenRequest(url, clientId, grant, null));
        try {
            HTTPResponse response = http.send(request.toHTTPRequest());
            if (Set.of(400, 401, 403).contains(response.getStatusCode())) {
                throw refusal(response);
            }
            response.ensureStatusCode(HTTPResponse.SC_OK);
            var fields = OidcHttpClient.fields(response.getBody(), TOKEN_FIELDS);
            // Some providers write -1 for a token that does not expire.
            fields.computeIfPresent(
                    "expires_in", (_, seconds) -> seconds.toString().matches("\\d{1,9}") ? seconds : null);
            return OidcTokens.of(AccessTokenResponse.parse(fields), Instant.now());
        } catch (IOException | ParseException | java.text.ParseException e) {
            throw new HttpError(
                    502, "The identity provider's token endpoint failed (%s): try again.".formatted(e.getMessage()));
        }
    }

    /** Repeats only the error code: a provider's description may quote the request. */
    private static HttpError refusal(HTTPResponse response) {
        String error;
        try {
            error = String.valueOf(JSONObjectUtils.parse(response.getBody()).get("error"));
        } catch (ParseException _) {
            error = "";
        }
        return new HttpError(
                401,
                "The identity provider refused to issue tokens (%s): %s."
                        .formatted(
                                error.matches("[a-z]+(_[a-z]+){1,4}")
                                        ? error
                                        : "HTTP status " + response.getStatusCode(),
                                error.equals("invalid_grant")
                                        ? "sign in again"
                                        : "check console.oidc.client.id and console.oidc.client.secret"));
    }

    /** Empty for a public client. */
    private Optional<ClientAuthentication> authentication() {
        if (settings.clientSecret().isEmpty()) {
            return Optional.empty();
        }
        var secret = new Secret(settings.clientSecret());
        return Optional.of(
                discover().metadata.secretInForm()
                        ? new ClientSecretPost(clientId, secret)
                        : new ClientSecretBasic(clientId, secret));
    }

    /** After a failure, the previous document stays in use. */
    private synchronized Discovered discover() {
        if (clockMs.getAsLong() >= nextDiscoveryMs) {
            URI location = OidcMetadata.location(settings.issuer());
            try {
                var metadata = OidcMetadata.parse(http.get(location), settings.issuer());
                discovered = new Discovered(metadata, new IdTokenValidator(metadata, settings.clientId(), http));
                nextDiscoveryMs = clockMs.getAsLong() + DISCOVERY_MAX_AGE_MS;
            } catch (IOException | ParseException e) {
                discoveryFailure = "Failed to read the identity provider's configuration at %s (%s):"
                                .formatted(location, e instanceof ParseException ? e.getMessage() : e.toString())
                        + " try again, or check console.oidc.issuer.url and console.oidc.truststore.location.";
                nextDiscoveryMs = clockMs.getAsLong() + DISCOVERY_BACKOFF_MS;
            }
        }
        if (discovered == null) {
            throw new HttpError(502, discoveryFailure);
        }
        return discovered;
    }
}
