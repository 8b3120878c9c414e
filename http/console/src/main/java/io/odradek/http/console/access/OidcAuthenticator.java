package io.odradek.http.console.access;

import io.odradek.client.BearerTokenLogin;
import io.odradek.http.console.client.BoundedKafkaClient;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.tools.cli.Json;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs console users in with OpenID Connect's authorization code flow and PKCE. The provider redirects to the
 * console's start page, which posts the response to {@link #signIn}, so the usual cross-site guard and strict cookies
 * apply. Tokens stay on the node. Thread-safe.
 */
public final class OidcAuthenticator implements SessionAuthenticator {
    private static final Logger AUDIT = LoggerFactory.getLogger("audit");

    /** A broker closes the connection while it loads a new signing key. */
    private static final int CONNECT_ATTEMPTS = 3;

    private static final long CONNECT_BACKOFF_MS = 300;

    private final Map<String, String> client;
    private final String userClaim;
    private final String consoleUrl;
    private final OidcProvider provider;
    private final ConsoleCookie sessionCookie;
    private final ConsoleCookie attemptCookie;
    private final LongSupplier clockMs;
    private final OidcAttempts attempts = new OidcAttempts();
    private final ConsoleSessions<OidcSession> sessions = new ConsoleSessions<>();
    private final Semaphore signInPermits = new Semaphore(2, true);

    /**
     * @param client its {@code sasl.oauthbearer.sub.claim.name} is that of the listener
     */
    public OidcAuthenticator(Map<String, String> client, OidcSettings settings, String node, LongSupplier clockMs) {
        if (!ConsoleAuthenticator.usesSasl(client)) {
            throw new IllegalArgumentException("The console's OIDC sign-in needs a SASL listener with OAUTHBEARER:"
                    + " check security.protocol in console.client.config.");
        }
        boolean https = settings.redirectUrl().toLowerCase(Locale.ROOT).startsWith("https:");
        this.client = client;
        this.userClaim = client.getOrDefault(SaslConfigs.SASL_OAUTHBEARER_SUB_CLAIM_NAME, "sub");
        this.consoleUrl = settings.redirectUrl();
        this.provider = new OidcProvider(settings, clockMs);
        this.sessionCookie = ConsoleCookie.ofSession(node, https);
        this.attemptCookie = new ConsoleCookie("odradek-sign-in-" + node, https);
        this.clockMs = clockMs;
    }

    /** The URL at which browsers must open the console. */
    public String consoleUrl() {
        return consoleUrl;
    }

    @Override
    public String start(Exchange exchange) {
        var attempt = attempts.begin(clockMs.getAsLong());
        String url = provider.authorizationUrl(attempt);
        attemptCookie.set(exchange, attempt.cookie());
        return url;
    }

    /**
     * @param form the parameters of the provider's authorization response
     */
    @Override
    public void signIn(Exchange exchange, RequestParams form) throws InterruptedException {
        String address = exchange.clientAddress().getHostAddress();
        var attempt = attempts.resume(attemptCookie.read(exchange), form.exact("state"), clockMs.getAsLong());
        attemptCookie.clear(exchange);
        if (!signInPermits.tryAcquire(10, TimeUnit.SECONDS)) {
            throw ConsoleErrors.busy();
        }
        try {
            OidcSession session = authenticate(attempt, form);
            sessions.end(sessionCookie.read(exchange));
            sessionCookie.set(exchange, sessions.open(session, clockMs.getAsLong()));
            AUDIT.info("{} signed in to the console from {} with OIDC", Json.write(session.user()), address);
        } catch (HttpError e) {
            AUDIT.info("An OIDC sign-in to the console from {} failed: {}", address, Json.write(e.getMessage()));
            throw e;
        } finally {
            signInPermits.release();
        }
    }

    private OidcSession authenticate(OidcAttempts.Attempt attempt, RequestParams response) throws InterruptedException {
        if (response.has("iss") && !response.exact("iss").equals(provider.issuer())) { // RFC 9207
            throw new HttpError(401, "The response is from an issuer other than console.oidc.issuer.url.");
        }
        if (response.has("error")) {
            throw new HttpError(
                    401,
                    "The identity provider refused the sign-in (%.60s). %.300s"
                            .formatted(response.text("error"), response.text("error_description"))
                            .strip());
        }
        if (response.exact("code").isBlank()) {
            throw new HttpError(400, "The identity provider's response has no code: sign in again.");
        }
        long issuedMs = clockMs.getAsLong();
        OidcTokens tokens = provider.redeem(response.name("code"), attempt);
        String subject =
                provider.validator().subject(tokens.id(), attempt.nonce().getValue());
        if (tokens.lifetimeMs() <= 0) {
            throw new HttpError(
                    401, "The identity provider's access token has already expired: check its clock and this node's.");
        }
        requireAccepted(tokens);
        return new OidcSession(tokens.accessClaim(userClaim).orElse(subject), subject, tokens, issuedMs);
    }

    private void requireAccepted(OidcTokens tokens) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try (var kafka = new BoundedKafkaClient(BearerTokenLogin.settings(client, tokens.access()))) {
                kafka.bootstrap();
                return;
            } catch (SaslAuthenticationException | UnsupportedSaslMechanismException _) {
                throw new HttpError(
                        401,
                        "The cluster rejected the identity provider's access token: the broker's log has the reason."
                                + " Compare its audience and issuer with sasl.oauthbearer.expected.*.");
            } catch (NetworkException e) {
                if (attempt == CONNECT_ATTEMPTS) {
                    throw e;
                }
                Thread.sleep(CONNECT_BACKOFF_MS);
            }
        }
    }

    @Override
    public Optional<String> signOut(Exchange exchange) {
        Optional<OidcSession> session = session(exchange);
        sessions.end(sessionCookie.read(exchange));
        sessionCookie.clear(exchange);
        return session.flatMap(ended -> provider.signOut(ended.tokens()));
    }

    @Override
    public Optional<String> user(Exchange exchange) {
        return session(exchange).map(OidcSession::user);
    }

    @Override
    public Map<String, String> client(Exchange exchange) {
        OidcSession session = session(exchange).orElseThrow(ConsoleSessions::missing);
        try {
            return BearerTokenLogin.settings(client, session.accessToken(provider, userClaim, clockMs));
        } catch (HttpError e) {
            if (e.status() == 401) {
                sessions.end(sessionCookie.read(exchange));
            }
            throw e;
        }
    }

    private Optional<OidcSession> session(Exchange exchange) {
        return sessions.use(sessionCookie.read(exchange), clockMs.getAsLong())
                .map(ConsoleSessions.Session::credentials);
    }
}
