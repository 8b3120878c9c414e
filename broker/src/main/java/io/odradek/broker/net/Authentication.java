package io.odradek.broker.net;

import com.google.protobuf.ByteString;
import io.odradek.broker.security.Failures;
import io.odradek.broker.security.KerberosMechanism;
import io.odradek.broker.security.LoginSettings;
import io.odradek.broker.security.SaslMechanism;
import io.odradek.broker.security.SaslMechanism.Turn;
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
final class Authentication {
    /** The connection, as far as authentication needs it. */
    interface Transport {
        /** Runs a task on the connection's loop, at once if called there. */
        Executor loop();

        InetAddress address();

        @Nullable
        SSLSession tlsSession();

        /** Records a failed login. */
        void failed(String mechanism, String claimedUser, String why);
    }

    private final LoginSettings settings;
    private final List<SaslMechanism> offered;
    private final InstantSource clock;
    private final Transport transport;
    private @Nullable SaslMechanism mechanism;
    private SaslMechanism.@Nullable Conversation conversation;
    private boolean bare;
    private String principal = RequestContext.ANONYMOUS;
    private @Nullable Object pluginPrincipal;
    private boolean byToken;
    private boolean done;
    private boolean awaitsPrincipal;
    private boolean busy;
    private long until = Long.MAX_VALUE;
    private String refusal = "";

    Authentication(LoginSettings settings, InstantSource clock, Transport transport) {
        this.settings = settings;
        this.offered = settings.mechanisms();
        this.clock = clock;
        this.transport = transport;
        this.done = offered.isEmpty();
        this.awaitsPrincipal = done && settings.principalBuilder() != null;
    }

    LoginSettings settings() {
        return settings;
    }

    /** Whether the client has shown who it is. */
    boolean isDone() {
        return done;
    }

    /** Whether a step is running on another thread. */
    boolean isBusy() {
        return busy;
    }

    /** Whether requests of this kind are for here. */
    boolean hears(ApiKey key) {
        return !offered.isEmpty() && (key == ApiKey.SASL_HANDSHAKE || key == ApiKey.SASL_AUTHENTICATE);
    }

    /** Why the client may ask for nothing else, to end a sentence; empty when it may. */
    String hindrance() {
        if (!done) {
            return "before it has authenticated; this listener wants SASL";
        }
        if (awaitsPrincipal) {
            return "before the principal builder has named it";
        }
        return until == Long.MAX_VALUE || clock.millis() < until
                ? ""
                : "after the end of its session, for it did not authenticate again";
    }

    /** Its certificate says who the client is, unless it has to say so itself. */
    void certified(String user) {
        if (offered.isEmpty() && settings.principalBuilder() == null) {
            principal = "User:" + user;
        }
    }

    /** Whether {@link #buildPrincipal} is due: on a listener without SASL, before the first request. */
    boolean needsPrincipal() {
        return awaitsPrincipal && !busy && refusal.isEmpty();
    }

    /** Sets the principal, and completes with the {@link #refusal}. */
    CompletableFuture<String> buildPrincipal() {
        busy = true;
        String protocol = transport.tlsSession() == null ? "PLAINTEXT" : "SSL";
        return build(Objects.requireNonNull(settings.principalBuilder()), null)
                .handleAsync(
                        (built, failure) -> {
                            busy = false;
                            if (failure == null) {
                                adopt(built);
                                awaitsPrincipal = false;
                            } else {
                                refuse(protocol, builderFailed(failure));
                            }
                            return refusal;
                        },
                        transport.loop());
    }

    private CompletableFuture<PluginPrincipal> build(PrincipalBuilderPlugin builder, @Nullable SaslIdentity sasl) {
        return CompletableFuture.completedFuture(builder)
                .thenCompose(plugin -> plugin.build(transport.address(), transport.tlsSession(), sasl));
    }

    private static String builderFailed(Throwable failure) {
        return "the principal builder failed: " + Failures.describe(failure);
    }

    private void adopt(PluginPrincipal built) {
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
    boolean awaitsMessage() {
        return bare && !done;
    }

    /** Why the client must go, to end a sentence; empty when it need not. */
    String refusal() {
        return refusal;
    }

    SaslHandshakeResponse choose(SaslHandshakeRequest request, short version) {
        Optional<SaslMechanism> chosen = offered.stream()
                .filter(one -> one.name().equals(request.mechanism()))
                .findFirst();
        List<String> names = offered.stream().map(SaslMechanism::name).toList();
        if (conversation != null) {
            refuseHandshake("it chose a mechanism a second time");
            return new SaslHandshakeResponse(ErrorCode.ILLEGAL_SASL_STATE.code(), names);
        }
        if (chosen.isEmpty()) {
            refuseHandshake("it wants to authenticate by %s, and this listener takes %s (sasl.enabled.mechanisms)"
                    .formatted(ConfigKey.shown(request.mechanism()), String.join(", ", names)));
            return new SaslHandshakeResponse(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code(), names);
        }
        if (mechanism != null && !mechanism.name().equals(request.mechanism())) {
            refuseHandshake("it authenticated by %s, and cannot re-authenticate by %s"
                    .formatted(mechanism.name(), request.mechanism()));
            return new SaslHandshakeResponse(ErrorCode.ILLEGAL_SASL_STATE.code(), names);
        }
        mechanism = chosen.get();
        conversation = mechanism.begin();
        bare = version == 0;
        return new SaslHandshakeResponse(ErrorCode.NONE.code(), names);
    }

    /** Empty when the connection is to be closed without an answer, so that the client tries again. */
    CompletableFuture<Optional<SaslAuthenticateResponse>> hear(SaslAuthenticateRequest request) {
        SaslMechanism by = mechanism;
        SaslMechanism.Conversation with = conversation;
        if (with == null || by == null) {
            refuseHandshake("it sent SaslAuthenticate before SaslHandshake");
            return CompletableFuture.completedFuture(
                    error(ErrorCode.ILLEGAL_SASL_STATE, "SaslAuthenticate request received before SaslHandshake"));
        }
        return step(by, with, ByteString.copyFrom(request.authBytes())).thenApply(turn -> switch (turn) {
            case Turn.Challenge(ByteString message) -> answer(message, 0);
            case Turn.Accepted(ByteString message, String _, long _) -> answer(message, sessionMs());
            case Turn.Postponed _ -> Optional.empty();
            case Turn.Refused _ ->
                error(ErrorCode.SASL_AUTHENTICATION_FAILED, with.errorMessage().orElseGet(by::refusal));
        });
    }

    private static Optional<SaslAuthenticateResponse> error(ErrorCode error, String message) {
        return Optional.of(SaslAuthenticateResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build());
    }

    private static Optional<SaslAuthenticateResponse> answer(ByteString message, long sessionMs) {
        return Optional.of(SaslAuthenticateResponse.builder()
                .authBytes(message.asReadOnlyByteBuffer())
                .sessionLifetimeMs(sessionMs)
                .build());
    }

    /** How long what it showed still holds; 0: for ever. */
    private long sessionMs() {
        return until == Long.MAX_VALUE ? 0 : Math.max(1, until - clock.millis());
    }

    /** A message of the mechanism, and the answer to it; empty when the client is refused, and after GSSAPI's last message. */
    CompletableFuture<Optional<ByteString>> hear(ByteString message) {
        SaslMechanism by = mechanism;
        if (conversation == null || by == null) {
            throw new IllegalStateException("no mechanism was chosen");
        }
        return step(by, conversation, message).thenApply(turn -> switch (turn) {
            case Turn.Challenge(ByteString next) -> Optional.of(next);
            case Turn.Accepted(ByteString last, String _, long _) ->
                by.name().equals(KerberosMechanism.NAME) ? Optional.empty() : Optional.of(last);
            case Turn.Refused _, Turn.Postponed _ -> Optional.empty();
        });
    }

    private CompletableFuture<Turn> step(SaslMechanism by, SaslMechanism.Conversation with, ByteString message) {
        busy = true;
        return with.nextAsync(message)
                .thenComposeAsync(
                        turn -> turn instanceof Turn.Accepted accepted
                                ? identify(by, with, accepted)
                                : CompletableFuture.completedFuture(turn),
                        transport.loop())
                .handleAsync(
                        (turn, failure) ->
                                finish(by, failure == null ? turn : new Turn.Refused(builderFailed(failure))),
                        transport.loop());
    }

    private CompletableFuture<Turn> identify(
            SaslMechanism by, SaslMechanism.Conversation with, Turn.Accepted accepted) {
        PrincipalBuilderPlugin builder = settings.principalBuilder();
        CompletableFuture<PluginPrincipal> built = builder == null
                ? CompletableFuture.completedFuture(new PluginPrincipal("User", accepted.user(), null))
                : build(builder, with.identity(by.name(), accepted.user()));
        return built.thenApplyAsync(next -> accept(with, accepted, next), transport.loop());
    }

    /** Re-authentication cannot change the principal. */
    private Turn accept(SaslMechanism.Conversation with, Turn.Accepted accepted, PluginPrincipal next) {
        if (done && !principal.equals(next.toString())) {
            return new Turn.Refused("it was %s before, and is %s now"
                    .formatted(ConfigKey.shown(principal), ConfigKey.shown(next.toString())));
        }
        adopt(next);
        byToken = with.isByToken();
        until = accepted.until();
        done = true;
        conversation = null;
        return accepted;
    }

    private Turn finish(SaslMechanism by, Turn turn) {
        busy = false;
        switch (turn) {
            case Turn.Challenge _, Turn.Accepted _ -> {}
            case Turn.Refused(String why) -> refuse(by.name(), why);
            case Turn.Postponed(String why) ->
                refusal = "its authentication by %s has to wait: %s".formatted(by.name(), why);
        }
        return turn;
    }

    /** Records the failure of a client that left as soon as it learned that its credentials are wrong. */
    void closed() {
        if (refusal.isEmpty() && !busy && mechanism != null && conversation != null) {
            String name = mechanism.name();
            conversation.pendingRefusal().ifPresent(why -> refuse(name, why));
        }
    }

    private void refuse(String method, String why) {
        refusal = "its authentication by %s failed: %s".formatted(method, why);
        transport.failed(method, conversation == null ? "" : conversation.claimedUser(), why);
    }

    private void refuseHandshake(String why) {
        refusal = why;
        transport.failed("SASL", "", why);
    }
}
