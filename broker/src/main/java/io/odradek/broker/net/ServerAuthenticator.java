package io.odradek.broker.net;

import com.google.protobuf.ByteString;
import io.odradek.broker.security.AuthFailureMessages;
import io.odradek.broker.security.KerberosMechanism;
import io.odradek.broker.security.LoginSettings;
import io.odradek.broker.security.SaslMechanism;
import io.odradek.broker.security.SaslMechanism.SaslResult;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.SaslAuthenticateRequest;
import io.odradek.wire.message.SaslAuthenticateResponse;
import io.odradek.wire.message.SaslHandshakeRequest;
import io.odradek.wire.message.SaslHandshakeResponse;
import io.odradek.wire.plugin.PluginPrincipal;
import io.odradek.wire.plugin.PrincipalBuilderPlugin;
import io.odradek.wire.plugin.SaslIdentity;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * How a client shows who it is, before anything else is done for it. Confined to its connection's loop.
 *
 * <p>It chooses a mechanism by SaslHandshake. Since version 1 of that, what the mechanism says travels in
 * SaslAuthenticate; before, in frames that hold nothing else (KIP-43, KIP-152). Where what it shows
 * ends, it shows it again on the same connection, and goes on asking meanwhile (KIP-368).
 *
 * <p>Kerberos and plug-ins work on other threads. The connection reads nothing meanwhile ({@link #isBusy}), and the futures
 * returned here complete on its loop.
 */
final class ServerAuthenticator {
    /** The connection, as far as authentication needs it. */
    interface Transport {
        /** Runs a task on the connection's loop, at once if called there. */
        Executor loop();

        InetAddress address();

        @Nullable
        SSLSession tlsSession();

        /** Records a failed login. */
        void failed(String mechanism, String claimedUser, String reason);
    }

    private final LoginSettings settings;
    private final List<SaslMechanism> enabledMechanisms;
    private final InstantSource clock;
    private final Transport transport;
    private @Nullable SaslMechanism mechanism;
    private SaslMechanism.@Nullable Conversation conversation;
    private boolean rawFrames;
    private String principal = RequestContext.ANONYMOUS;
    private @Nullable Object pluginPrincipal;
    private boolean byToken;
    private boolean authenticated;
    private boolean awaitsPrincipal;
    private boolean busy;
    private long sessionExpiryMs = Long.MAX_VALUE;
    private String closeReason = "";

    ServerAuthenticator(LoginSettings settings, InstantSource clock, Transport transport) {
        this.settings = settings;
        this.enabledMechanisms = settings.mechanisms();
        this.clock = clock;
        this.transport = transport;
        this.authenticated = enabledMechanisms.isEmpty();
        this.awaitsPrincipal = authenticated && settings.principalBuilder() != null;
    }

    LoginSettings settings() {
        return settings;
    }

    /** Whether the client has shown who it is. */
    boolean isAuthenticated() {
        return authenticated;
    }

    /** Whether a step is running on another thread. */
    boolean isBusy() {
        return busy;
    }

    /** Whether requests of this kind are for here. */
    boolean handles(ApiKey key) {
        return !enabledMechanisms.isEmpty() && (key == ApiKey.SASL_HANDSHAKE || key == ApiKey.SASL_AUTHENTICATE);
    }

    /** Why the client may ask for nothing else, to end a sentence; empty when it may. */
    String blockedReason() {
        if (!authenticated) {
            return "before it has authenticated; this listener wants SASL";
        }
        if (awaitsPrincipal) {
            return "before the principal builder has named it";
        }
        return sessionExpiryMs == Long.MAX_VALUE || clock.millis() < sessionExpiryMs
                ? ""
                : "after the end of its session, for it did not authenticate again";
    }

    /** Its certificate says who the client is, unless it has to say so itself. */
    void onClientCertificate(String user) {
        if (enabledMechanisms.isEmpty() && settings.principalBuilder() == null) {
            principal = "User:" + user;
        }
    }

    /** Whether {@link #buildPrincipal} is due: on a listener without SASL, before the first request. */
    boolean needsPrincipal() {
        return awaitsPrincipal && !busy && closeReason.isEmpty();
    }

    /** Sets the principal, and completes with the {@link #closeReason}. */
    CompletableFuture<String> buildPrincipal() {
        busy = true;
        String protocol = transport.tlsSession() == null ? "PLAINTEXT" : "SSL";
        return build(Objects.requireNonNull(settings.principalBuilder()), null)
                .handleAsync(
                        (built, failure) -> {
                            busy = false;
                            if (failure == null) {
                                setPrincipal(built);
                                awaitsPrincipal = false;
                            } else {
                                fail(protocol, builderFailed(failure));
                            }
                            return closeReason;
                        },
                        transport.loop());
    }

    private CompletableFuture<PluginPrincipal> build(PrincipalBuilderPlugin builder, @Nullable SaslIdentity sasl) {
        return CompletableFuture.completedFuture(builder)
                .thenCompose(plugin -> plugin.build(transport.address(), transport.tlsSession(), sasl));
    }

    private static String builderFailed(Throwable failure) {
        return "the principal builder failed: " + AuthFailureMessages.describe(failure);
    }

    private void setPrincipal(PluginPrincipal built) {
        principal = built.toString();
        pluginPrincipal = built.original();
    }

    String principal() {
        return principal;
    }

    /** The object that a principal builder returned; null without one. */
    @Nullable
    Object pluginPrincipal() {
        return pluginPrincipal;
    }

    /** Whether it showed a delegation token, which is no ground to give it others. */
    boolean isByToken() {
        return byToken;
    }

    /** Whether the next frame holds nothing but a message of the mechanism. */
    boolean awaitsRawToken() {
        return rawFrames && !authenticated;
    }

    /** Why the client must go, to end a sentence; empty when it need not. */
    String closeReason() {
        return closeReason;
    }

    SaslHandshakeResponse handshake(SaslHandshakeRequest request, short version) {
        Optional<SaslMechanism> chosen = enabledMechanisms.stream()
                .filter(one -> one.name().equals(request.mechanism()))
                .findFirst();
        List<String> names = enabledMechanisms.stream().map(SaslMechanism::name).toList();
        if (conversation != null) {
            failHandshake("it chose a mechanism a second time");
            return new SaslHandshakeResponse(ErrorCode.ILLEGAL_SASL_STATE.code(), names);
        }
        if (chosen.isEmpty()) {
            failHandshake("it wants to authenticate by %s, and this listener takes %s (sasl.enabled.mechanisms)"
                    .formatted(ConfigKey.displayValue(request.mechanism()), String.join(", ", names)));
            return new SaslHandshakeResponse(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code(), names);
        }
        if (mechanism != null && !mechanism.name().equals(request.mechanism())) {
            failHandshake("it authenticated by %s, and cannot re-authenticate by %s"
                    .formatted(mechanism.name(), request.mechanism()));
            return new SaslHandshakeResponse(ErrorCode.ILLEGAL_SASL_STATE.code(), names);
        }
        mechanism = chosen.get();
        conversation = mechanism.begin();
        rawFrames = version == 0;
        return new SaslHandshakeResponse(ErrorCode.NONE.code(), names);
    }

    /** Empty when the connection is to be closed without an answer, so that the client tries again. */
    CompletableFuture<Optional<SaslAuthenticateResponse>> authenticate(SaslAuthenticateRequest request) {
        SaslMechanism selected = mechanism;
        SaslMechanism.Conversation current = conversation;
        if (current == null || selected == null) {
            failHandshake("it sent SaslAuthenticate before SaslHandshake");
            return CompletableFuture.completedFuture(
                    error(ErrorCode.ILLEGAL_SASL_STATE, "SaslAuthenticate request received before SaslHandshake"));
        }
        return evaluate(selected, current, ByteString.copyFrom(request.authBytes())).thenApply(result -> switch (result) {
            case SaslResult.Challenge(ByteString message) -> response(message, 0);
            case SaslResult.Accepted(ByteString message, String _, long _) -> response(message, sessionLifetimeMs());
            case SaslResult.Deferred _ -> Optional.empty();
            case SaslResult.Rejected _ ->
                error(ErrorCode.SASL_AUTHENTICATION_FAILED, current.errorMessage().orElseGet(selected::failureMessage));
        });
    }

    private static Optional<SaslAuthenticateResponse> error(ErrorCode error, String message) {
        return Optional.of(SaslAuthenticateResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build());
    }

    private static Optional<SaslAuthenticateResponse> response(ByteString message, long sessionMs) {
        return Optional.of(SaslAuthenticateResponse.builder()
                .authBytes(message.asReadOnlyByteBuffer())
                .sessionLifetimeMs(sessionMs)
                .build());
    }

    /** How long what it showed still holds; 0: for ever. */
    private long sessionLifetimeMs() {
        return sessionExpiryMs == Long.MAX_VALUE ? 0 : Math.max(1, sessionExpiryMs - clock.millis());
    }

    /** A message of the mechanism, and the answer to it; empty when the client is refused, and after GSSAPI's last message. */
    CompletableFuture<Optional<ByteString>> authenticate(ByteString message) {
        SaslMechanism selected = mechanism;
        if (conversation == null || selected == null) {
            throw new IllegalStateException("no mechanism was chosen");
        }
        return evaluate(selected, conversation, message).thenApply(result -> switch (result) {
            case SaslResult.Challenge(ByteString next) -> Optional.of(next);
            case SaslResult.Accepted(ByteString last, String _, long _) ->
                selected.name().equals(KerberosMechanism.NAME) ? Optional.empty() : Optional.of(last);
            case SaslResult.Rejected _, SaslResult.Deferred _ -> Optional.empty();
        });
    }

    private CompletableFuture<SaslResult> evaluate(SaslMechanism selected, SaslMechanism.Conversation current, ByteString message) {
        busy = true;
        return current.nextAsync(message)
                .thenComposeAsync(
                        result -> result instanceof SaslResult.Accepted accepted
                                ? identify(selected, current, accepted)
                                : CompletableFuture.completedFuture(result),
                        transport.loop())
                .handleAsync(
                        (result, failure) ->
                                finish(selected, failure == null ? result : new SaslResult.Rejected(builderFailed(failure))),
                        transport.loop());
    }

    private CompletableFuture<SaslResult> identify(
            SaslMechanism selected, SaslMechanism.Conversation current, SaslResult.Accepted accepted) {
        PrincipalBuilderPlugin builder = settings.principalBuilder();
        CompletableFuture<PluginPrincipal> built = builder == null
                ? CompletableFuture.completedFuture(new PluginPrincipal("User", accepted.user(), null))
                : build(builder, current.identity(selected.name(), accepted.user()));
        return built.thenApplyAsync(next -> accept(current, accepted, next), transport.loop());
    }

    /** Re-authentication cannot change the principal. */
    private SaslResult accept(SaslMechanism.Conversation current, SaslResult.Accepted accepted, PluginPrincipal next) {
        if (authenticated && !principal.equals(next.toString())) {
            return new SaslResult.Rejected("it was %s before, and is %s now"
                    .formatted(ConfigKey.displayValue(principal), ConfigKey.displayValue(next.toString())));
        }
        setPrincipal(next);
        byToken = current.isByToken();
        sessionExpiryMs = accepted.expiryMs();
        authenticated = true;
        conversation = null;
        return accepted;
    }

    private SaslResult finish(SaslMechanism selected, SaslResult result) {
        busy = false;
        switch (result) {
            case SaslResult.Challenge _, SaslResult.Accepted _ -> {}
            case SaslResult.Rejected(String reason) -> fail(selected.name(), reason);
            case SaslResult.Deferred(String reason) ->
                closeReason = "its authentication by %s has to wait: %s".formatted(selected.name(), reason);
        }
        return result;
    }

    /** Records the failure of a client that left as soon as it learned that its credentials are wrong. */
    void closed() {
        if (closeReason.isEmpty() && !busy && mechanism != null && conversation != null) {
            String name = mechanism.name();
            conversation.pendingFailure().ifPresent(reason -> fail(name, reason));
        }
    }

    private void fail(String method, String reason) {
        closeReason = "its authentication by %s failed: %s".formatted(method, reason);
        transport.failed(method, conversation == null ? "" : conversation.claimedUser(), reason);
    }

    private void failHandshake(String reason) {
        closeReason = reason;
        transport.failed("SASL", "", reason);
    }
}
