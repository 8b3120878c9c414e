package io.odradek.http.console.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.odradek.http.server.HttpError;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.text.ParseException;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.StringJoiner;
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

    private record Discovered(OidcMetadata metadata, IdTokenValidator validator) {}

    private final OidcSettings settings;
    private final OidcHttpClient http;
    private final LongSupplier clockMs;
    private @Nullable Discovered discovered;
    private String discoveryFailure = "";
    private long nextDiscoveryMs = Long.MIN_VALUE;

    OidcProvider(OidcSettings settings, LongSupplier clockMs) {
        this.settings = settings;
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
        return withQuery(
                discover().metadata.authorization(),
                form(
                        "response_type", "code",
                        "client_id", settings.clientId(),
                        "redirect_uri", settings.redirectUrl(),
                        "scope", settings.scope(),
                        "audience", settings.audience(),
                        "state", attempt.state(),
                        "nonce", attempt.nonce(),
                        "code_challenge", attempt.challenge(),
                        "code_challenge_method", "S256"));
    }

    OidcTokens redeem(String code, OidcAttempts.Attempt attempt) {
        return tokens(form(
                "grant_type",
                "authorization_code",
                "code",
                code,
                "redirect_uri",
                settings.redirectUrl(),
                "code_verifier",
                attempt.verifier()));
    }

    OidcTokens refresh(String refreshToken) {
        return tokens(form("grant_type", "refresh_token", "refresh_token", refreshToken));
    }

    /**
     * Revokes the refresh token (RFC 7009) if the provider supports that, and returns the URL at which the browser ends
     * its session there. A failure is only logged, because the console's session has ended already.
     */
    Optional<String> signOut(OidcTokens tokens) {
        OidcMetadata metadata = discover().metadata;
        if (metadata.revocation() != null && tokens.refresh() != null) {
            try {
                int status = post(
                                metadata.revocation(),
                                form("token", tokens.refresh(), "token_type_hint", "refresh_token"))
                        .status();
                if (status / 100 != 2) {
                    throw new IOException("HTTP status " + status);
                }
            } catch (IOException e) {
                LOG.warn("Failed to revoke a console user's refresh token: {}", e.toString());
            }
        }
        return Optional.ofNullable(metadata.endSession())
                .map(url -> withQuery(
                        url,
                        form(
                                "id_token_hint", tokens.id(),
                                "client_id", settings.clientId(),
                                "post_logout_redirect_uri", settings.redirectUrl())));
    }

    private OidcTokens tokens(String form) {
        try {
            var response = post(discover().metadata.token(), form);
            if (response.status() == 400 || response.status() == 401 || response.status() == 403) {
                throw refusal(response);
            }
            if (response.status() != 200) {
                throw new IOException("HTTP status " + response.status());
            }
            return OidcTokens.parse(response.body(), Instant.now());
        } catch (IOException | ParseException e) {
            throw new HttpError(
                    502, "The identity provider's token endpoint failed (%s): try again.".formatted(e.getMessage()));
        }
    }

    /** Repeats only the error code: a provider's description may quote the request. */
    private static HttpError refusal(OidcHttpClient.Response response) {
        String error;
        try {
            error = String.valueOf(JSONObjectUtils.parse(response.body()).get("error"));
        } catch (ParseException _) {
            error = "";
        }
        return new HttpError(
                401,
                "The identity provider refused to issue tokens (%s): %s."
                        .formatted(
                                error.matches("[a-z]+(_[a-z]+){1,4}") ? error : "HTTP status " + response.status(),
                                error.equals("invalid_grant")
                                        ? "sign in again"
                                        : "check console.oidc.client.id and console.oidc.client.secret"));
    }

    /** Authenticates as the console's client (RFC 6749, section 2.3.1). */
    private OidcHttpClient.Response post(URI url, String form) throws IOException {
        if (settings.clientSecret().isEmpty() || discover().metadata.secretInForm()) {
            return http.post(
                    url,
                    null,
                    form + "&" + form("client_id", settings.clientId(), "client_secret", settings.clientSecret()));
        }
        String pair = encode(settings.clientId()) + ":" + encode(settings.clientSecret());
        return http.post(url, "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)), form);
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

    private static String withQuery(URI url, String query) {
        return url + (url.getRawQuery() == null ? "?" : "&") + query;
    }

    /** Encodes alternating names and values, and omits those without a value. */
    private static String form(@Nullable String... fields) {
        var form = new StringJoiner("&");
        for (int i = 0; i < fields.length; i += 2) {
            String value = fields[i + 1];
            if (value != null && !value.isEmpty()) {
                form.add(fields[i] + "=" + encode(value));
            }
        }
        return form.toString();
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
