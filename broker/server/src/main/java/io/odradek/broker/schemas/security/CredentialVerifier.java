package io.odradek.broker.schemas.security;

import io.odradek.broker.sasl.AuthFailureMessages;
import io.odradek.broker.sasl.LocalLogin;
import io.odradek.broker.sasl.OAuthBearerMechanism;
import io.odradek.broker.sasl.PlainLogin;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.sasl.SaslMechanism;
import io.odradek.broker.sasl.SaslMechanism.Conversation;
import io.odradek.broker.sasl.SaslMechanism.SaslResult;
import io.odradek.broker.sasl.ScramLogin;
import io.odradek.broker.tls.TlsException;
import io.odradek.common.http.Credentials;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.ScramHash;
import io.odradek.wire.plugin.PluginPrincipal;
import io.odradek.wire.plugin.PrincipalBuilderPlugin;
import io.odradek.wire.plugin.SaslIdentity;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Checks credentials with the mechanisms, mapping rules and principal builder of a Kafka listener. Thread-safe; blocks.
 *
 * @param random must be thread-safe
 */
record CredentialVerifier(
        KafkaListener listener, Supplier<AccessImage> access, InstantSource clock, RandomGenerator random) {
    static final PluginPrincipal ANONYMOUS = new PluginPrincipal("User", "ANONYMOUS", null);

    LoginResult verify(LoginAttempt attempt) {
        if (clock.millis() >= certificateExpiryMs(attempt)) {
            return new LoginResult.Rejected("SSL", attempt.claimedUser(), "the client certificate has expired");
        }
        return switch (attempt.credentials()) {
            case Credentials.None _ -> byCertificate(attempt);
            case Credentials.Basic(String user, String password) -> byPassword(attempt, user, password);
            case Credentials.Bearer(String token) -> byBearerToken(attempt, token);
        };
    }

    private LoginResult byCertificate(LoginAttempt attempt) {
        try {
            String user = listener.logins().principalBuilder() != null
                    ? ""
                    : Objects.requireNonNull(listener.tls())
                            .keys()
                            .user(Objects.requireNonNull(attempt.peer().tlsSession()))
                            .orElseThrow();
            return identify(attempt, user, null, false, Long.MAX_VALUE);
        } catch (TlsException e) {
            return new LoginResult.Rejected("SSL", "", String.valueOf(e.getMessage()));
        }
    }

    /** HTTP does not name a mechanism, so each is tried. */
    private LoginResult byPassword(LoginAttempt attempt, String user, String password) {
        if (user.isEmpty() || password.isEmpty() || (user + password).indexOf('\0') >= 0) {
            return new LoginResult.Rejected("Basic", user, "the user name or password is empty or contains NUL");
        }
        List<String> reasons = new ArrayList<>();
        for (SaslLogin login : logins(user, password)) {
            Optional<SaslMechanism> mechanism = listener.mechanism(login.mechanism());
            if (mechanism.isPresent()) {
                Conversation server = mechanism.get().begin();
                LoginResult result = finish(attempt, login.mechanism(), server, LocalLogin.withPassword(server, login));
                if (!(result instanceof LoginResult.Rejected rejected)) {
                    return result;
                }
                reasons.add(rejected.reason());
            }
        }
        return new LoginResult.Rejected(
                "Basic", user, reasons.isEmpty() ? "the listener accepts no passwords" : String.join("; ", reasons));
    }

    private List<SaslLogin> logins(String user, String password) {
        if (access.get().tokens().containsKey(user)) {
            return List.of(
                    ScramLogin.ofToken(ScramHash.SHA_512, user, password, random),
                    ScramLogin.ofToken(ScramHash.SHA_256, user, password, random));
        }
        return List.of(
                new ScramLogin(ScramHash.SHA_512, user, password, random),
                new ScramLogin(ScramHash.SHA_256, user, password, random),
                new PlainLogin(user, password));
    }

    private LoginResult byBearerToken(LoginAttempt attempt, String token) {
        Optional<SaslMechanism> mechanism = listener.mechanism(OAuthBearerMechanism.NAME);
        if (mechanism.isEmpty()) {
            return new LoginResult.Rejected("Bearer", "", "the listener does not enable OAUTHBEARER");
        }
        Conversation server = mechanism.get().begin();
        return finish(attempt, OAuthBearerMechanism.NAME, server, LocalLogin.withToken(server, token));
    }

    private LoginResult finish(LoginAttempt attempt, String mechanism, Conversation server, SaslResult result) {
        return switch (result) {
            case SaslResult.Accepted accepted ->
                identify(
                        attempt,
                        accepted.user(),
                        server.identity(mechanism, accepted.user()),
                        server.isByToken(),
                        accepted.expiryMs());
            case SaslResult.Deferred(String reason) -> new LoginResult.Deferred(reason);
            case SaslResult.Rejected(String reason) ->
                new LoginResult.Rejected(mechanism, server.claimedUser(), reason);
            case SaslResult.Challenge _ -> throw new IllegalStateException("The SASL exchange did not finish");
        };
    }

    private LoginResult identify(
            LoginAttempt attempt, String user, @Nullable SaslIdentity sasl, boolean byToken, long expiryMs) {
        String mechanism = sasl == null ? "SSL" : sasl.mechanism();
        @Nullable PrincipalBuilderPlugin builder = listener.logins().principalBuilder();
        @Nullable
        SSLSession session = listener.tls() == null ? null : attempt.peer().tlsSession();
        PluginPrincipal principal;
        try {
            principal = builder == null
                    ? new PluginPrincipal("User", user, null)
                    : builder.build(attempt.address(), session, sasl).join();
        } catch (CompletionException e) {
            return new LoginResult.Rejected(
                    mechanism, user, "the principal builder failed: " + AuthFailureMessages.describe(e));
        }
        if (principal.toString().equals(ANONYMOUS.toString())) {
            return new LoginResult.Rejected(mechanism, user, "the principal is " + ANONYMOUS);
        }
        // A callback handler need not check the lifetime that it reports, because a Kafka session would end with it.
        if (expiryMs <= clock.millis()) {
            return new LoginResult.Rejected(mechanism, user, "the credentials have expired");
        }
        return new LoginResult.Accepted(
                principal, mechanism, byToken, Math.min(expiryMs, certificateExpiryMs(attempt)));
    }

    private static long certificateExpiryMs(LoginAttempt attempt) {
        return attempt.certificate().map(CredentialVerifier::expiryMs).orElse(Long.MAX_VALUE);
    }

    private static long expiryMs(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant().toEpochMilli();
    }

    /** What the metadata has about a name. A result for that name is outdated once this changes. */
    List<Optional<?>> storedCredentials(String user) {
        AccessImage image = access.get();
        return List.of(
                Optional.ofNullable(image.credentials().get(ScramHash.SHA_512.user(user))),
                Optional.ofNullable(image.credentials().get(ScramHash.SHA_256.user(user))),
                Optional.ofNullable(image.tokens().get(user)));
    }
}
