package io.odradek.broker.schemas.security;

import com.google.protobuf.ByteString;
import io.odradek.broker.authorizer.http.HttpAuditLog;
import io.odradek.broker.authorizer.http.HttpRequester;
import io.odradek.broker.sasl.LoginAuditLog;
import io.odradek.broker.sasl.OAuthBearerMechanism;
import io.odradek.common.http.AuthenticationException;
import io.odradek.common.http.Authenticator;
import io.odradek.common.http.Caller;
import io.odradek.common.http.Credentials;
import io.odradek.common.http.LoginThrottle;
import io.odradek.common.http.Peer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Authenticates HTTP callers as the users of a Kafka listener. Thread-safe. */
final class ListenerAuthenticator implements Authenticator {
    private static final Duration RETRY_AFTER = Duration.ofNanos(LoginThrottle.PER_USER.intervalNanos());
    private static final String THROTTLED = "too many logins from this address have failed";

    /** SCRAM takes milliseconds of CPU, which a burst of logins must not take from the broker. */
    private static final int MAX_CONCURRENT_LOGINS = 4;

    private final HttpService service;
    private final KafkaListener listener;
    private final CredentialVerifier verifier;
    private final LoginCache cache;
    private final LoginThrottle throttle;
    private final BooleanSupplier caughtUp;
    private final Fingerprints fingerprints;
    private final Semaphore logins = new Semaphore(MAX_CONCURRENT_LOGINS, true);

    ListenerAuthenticator(
            HttpService service,
            CredentialVerifier verifier,
            long cacheLifetimeMs,
            LoginThrottle throttle,
            BooleanSupplier caughtUp) {
        this.service = service;
        this.listener = verifier.listener();
        this.verifier = verifier;
        this.cache = new LoginCache(verifier, cacheLifetimeMs);
        this.throttle = throttle;
        this.caughtUp = caughtUp;
        this.fingerprints = new Fingerprints(verifier.random());
    }

    @Override
    public Caller authenticate(Credentials credentials, Peer peer) throws AuthenticationException {
        LoginAttempt attempt = new LoginAttempt(credentials, peer);
        requireCredentials(attempt);
        if (!caughtUp.getAsBoolean()) {
            throw new AuthenticationException("This node has not loaded its users and ACLs yet.", RETRY_AFTER);
        }
        ByteString fingerprint = attempt.fingerprint(fingerprints);
        LoginResult result = throttle.isBlocked(attempt.address(), attempt.claimedUser())
                ? throttled(attempt)
                : cache.get(fingerprint, attempt.claimedUser(), () -> logIn(attempt, fingerprint));
        return switch (result) {
            case LoginResult.Accepted login ->
                new HttpCaller(
                        requester(attempt, login), attempt.credentials(), login, recheck(attempt, fingerprint, login));
            case LoginResult.Deferred(String reason) ->
                throw new AuthenticationException("The credentials were not checked: " + reason + ".", RETRY_AFTER);
            case LoginResult.Rejected rejected -> {
                audit(attempt, rejected);
                throw new AuthenticationException("Authentication failed: the credentials are invalid or expired.");
            }
        };
    }

    private void requireCredentials(LoginAttempt attempt) throws AuthenticationException {
        if (listener.requiresCertificate() && attempt.certificate().isEmpty()) {
            throw new AuthenticationException("This port requires a client certificate that the cluster trusts.");
        }
        // The sender may be acting for a user, who must not get the permissions of the sender's certificate.
        if (!listener.usesSasl() && !(attempt.credentials() instanceof Credentials.None)) {
            throw new AuthenticationException(
                    "This port identifies callers by their certificates: send no Authorization header.");
        }
        if (listener.usesSasl() && attempt.credentials() instanceof Credentials.None) {
            throw new AuthenticationException(
                    "This port requires the credentials of a Kafka user (%s) in an Authorization header."
                            .formatted(String.join(", ", listener.httpMechanisms())));
        }
    }

    /** Credentials that this address has used before are no guess, and are checked even while it is throttled. */
    private LoginResult logIn(LoginAttempt attempt, ByteString fingerprint) {
        if (cache.wasAccepted(fingerprint)) {
            return verify(attempt);
        }
        if (!throttle.tryAttempt(attempt.address(), attempt.claimedUser())) {
            return throttled(attempt);
        }
        LoginResult result = verify(attempt);
        if (result instanceof LoginResult.Accepted login) {
            throttle.refund(attempt.address(), attempt.claimedUser());
            HttpAuditLog.loggedIn(requester(attempt, login), login.mechanism());
        }
        return result;
    }

    private LoginResult verify(LoginAttempt attempt) {
        try {
            logins.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new LoginResult.Deferred("the node is shutting down");
        }
        try {
            return verifier.verify(attempt);
        } finally {
            logins.release();
        }
    }

    private LoginResult throttled(LoginAttempt attempt) {
        audit(attempt, new LoginResult.Rejected("HTTP", attempt.claimedUser(), THROTTLED));
        return new LoginResult.Deferred(THROTTLED);
    }

    /** Once rejected, a caller stays invalid. A check that is deferred does not end a request that was accepted. */
    private BooleanSupplier recheck(LoginAttempt attempt, ByteString fingerprint, LoginResult.Accepted first) {
        AtomicBoolean revoked = new AtomicBoolean();
        return () -> {
            if (revoked.get()) {
                return false;
            }
            boolean valid = switch (cache.get(fingerprint, attempt.claimedUser(), () -> verify(attempt))) {
                case LoginResult.Accepted login ->
                    login.principal().toString().equals(first.principal().toString());
                case LoginResult.Deferred _ -> verifier.clock().millis() < first.expiryMs();
                case LoginResult.Rejected rejected -> {
                    audit(attempt, rejected);
                    yield false;
                }
            };
            revoked.compareAndSet(false, !valid);
            return valid;
        };
    }

    private HttpRequester requester(LoginAttempt attempt, LoginResult.Accepted login) {
        return new HttpRequester(
                login.principal(),
                attempt.address().getHostAddress(),
                listener.name(),
                listener.protocol(),
                service.clientId());
    }

    private void audit(LoginAttempt attempt, LoginResult.Rejected rejected) {
        LoginAuditLog.NODE.failed(
                service.clientId(),
                rejected.mechanism(),
                rejected.claimedUser(),
                attempt.address().getHostAddress(),
                rejected.reason());
    }

    @Override
    public List<String> challenges() {
        return listener.httpMechanisms().stream()
                .map(mechanism -> mechanism.equals(OAuthBearerMechanism.NAME)
                        ? "Bearer realm=\"odradek\""
                        : "Basic realm=\"odradek\", charset=\"UTF-8\"")
                .distinct()
                .toList();
    }

    @Override
    public boolean acceptsAnonymous() {
        return false;
    }
}
