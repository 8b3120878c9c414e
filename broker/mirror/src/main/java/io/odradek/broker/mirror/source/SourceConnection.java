package io.odradek.broker.mirror.source;

import com.google.protobuf.ByteString;
import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.net.peer.PeerLink;
import io.odradek.broker.sasl.AuthFailureMessages;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.sasl.config.ClientLogin;
import io.odradek.config.HostPort;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.ApiVersionsResponse;
import io.odradek.wire.message.SaslAuthenticateRequest;
import io.odradek.wire.message.SaslAuthenticateResponse;
import io.odradek.wire.message.SaslHandshakeRequest;
import io.odradek.wire.message.SaslHandshakeResponse;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a broker of the source, from the negotiation of versions and the login until it fails. Every future
 * completes on its event loop, and fails with a {@link MirrorException}. Confined to that loop.
 */
public final class SourceConnection {
    public static final long TIMEOUT_MS = 10_000;

    private static final long SETUP_TIMEOUT_MS = 5_000;
    private static final int LOGIN_STEPS_MAX = 10;

    /** A new connection replaces this one after that fraction of its SASL session. */
    private static final double SESSION_FRACTION = 0.8;

    private record Call(CompletableFuture<Response> result, Shard.Timer timeout) {}

    private final Shard loop;
    private final HostPort address;
    private final Queue<Call> inFlight = new ArrayDeque<>();
    private final Map<Short, ApiVersionsResponse.ApiVersion> versions = new HashMap<>();
    private final CompletableFuture<SourceConnection> ready = new CompletableFuture<>();
    private final Shard.Timer setup;
    private Shard.Timer session = () -> {};
    private boolean awaitsCredentials = true;
    private @Nullable PeerLink link;
    private @Nullable MirrorException failure;

    SourceConnection(Shard loop, HostPort address, CompletableFuture<SourceAccess> access) {
        this.loop = loop;
        this.address = address;
        this.setup = loop.schedule(this::setupTimedOut, TimeUnit.MILLISECONDS.toNanos(SETUP_TIMEOUT_MS));
        var _ = access.thenCompose(this::connect).whenComplete((_, problem) -> {
            setup.cancel();
            if (problem == null) {
                ready.complete(this);
            } else {
                fail(MirrorException.of(problem));
            }
        });
    }

    private void setupTimedOut() {
        if (awaitsCredentials) {
            fail(MirrorException.retriable(
                    "Failed to log in at %s: the token endpoint, KDC, plug-in or keystore did not respond in time."
                            .formatted(address)));
        } else {
            lost("it did not respond in time");
        }
    }

    private Shard.Timer after(long ms, String reason) {
        return loop.schedule(() -> lost(reason), TimeUnit.MILLISECONDS.toNanos(ms));
    }

    private CompletableFuture<?> connect(SourceAccess access) {
        awaitsCredentials = false;
        var connected = new CompletableFuture<Boolean>();
        if (failure == null) {
            link = access.transport().connect(address.host(), address.port(), loop, new Events(connected));
        }
        var hello = ApiVersionsRequest.builder()
                .clientSoftwareName("odradek")
                .clientSoftwareVersion("1")
                .includeOwnApis(true)
                .build();
        @Nullable ClientLogin login = access.login();
        return connected
                .thenCompose(_ -> negotiate(ApiVersionsRequest.builder().build(), 0))
                .thenCompose(_ -> login == null ? CompletableFuture.completedFuture(true) : logIn(login))
                // Only version 3 can ask for Odradek's own APIs, and Kafka before 2.4 lacks it.
                .thenCompose(_ -> highest(ApiKey.API_VERSIONS) >= 3
                        ? negotiate(hello, 3)
                        : CompletableFuture.completedFuture(true));
    }

    private CompletableFuture<Boolean> negotiate(ApiVersionsRequest request, int version) {
        return send(request, version, TIMEOUT_MS, ApiVersionsResponse.class).thenApply(response -> {
            MirrorException.check(response.errorCode(), "list the API versions of " + address);
            response.apiKeys().forEach(api -> versions.put(api.apiKey(), api));
            return true;
        });
    }

    private CompletableFuture<Boolean> logIn(ClientLogin login) {
        awaitsCredentials = true;
        return step(login.current()).thenCompose(this::handshake);
    }

    private CompletableFuture<Boolean> handshake(SaslLogin login) {
        awaitsCredentials = false;
        SaslLogin.Conversation conversation = login.begin(address.host());
        return send(new SaslHandshakeRequest(login.mechanism()), 1, TIMEOUT_MS, SaslHandshakeResponse.class)
                .thenCompose(response -> {
                    if (response.errorCode() != 0) {
                        throw new MirrorException(
                                ErrorCode.UNSUPPORTED_SASL_MECHANISM,
                                "The source broker %s does not offer sasl.mechanism=%s; it offers %s."
                                        .formatted(address, login.mechanism(), response.mechanisms()));
                    }
                    return step(conversation.firstAsync())
                            .thenCompose(token -> authenticate(login, conversation, token, LOGIN_STEPS_MAX));
                });
    }

    private CompletableFuture<Boolean> authenticate(
            SaslLogin login, SaslLogin.Conversation conversation, ByteString token, int stepsLeft) {
        var request = new SaslAuthenticateRequest(token.asReadOnlyByteBuffer());
        return send(request, version(ApiKey.SASL_AUTHENTICATE, 0, 1), TIMEOUT_MS, SaslAuthenticateResponse.class)
                .thenCompose(response -> {
                    if (response.errorCode() != 0 || stepsLeft == 0) {
                        throw rejected(login, response.errorMessage());
                    }
                    if (response.sessionLifetimeMs() > 0) {
                        session.cancel();
                        session = after(
                                (long) (response.sessionLifetimeMs() * SESSION_FRACTION), "its SASL session is ending");
                    }
                    return step(conversation.nextAsync(ByteString.copyFrom(response.authBytes())))
                            .thenCompose(next -> next.map(
                                            message -> authenticate(login, conversation, message, stepsLeft - 1))
                                    .orElseGet(() -> CompletableFuture.completedFuture(true)));
                });
    }

    private MirrorException rejected(SaslLogin login, @Nullable String reason) {
        return new MirrorException(
                ErrorCode.SASL_AUTHENTICATION_FAILED,
                "The source broker %s rejected the login%s: correct the mirror's sasl.jaas.config.%s"
                        .formatted(
                                address,
                                login.user().isEmpty() ? "" : " of user " + login.user(),
                                reason == null || reason.isBlank()
                                        ? ""
                                        : " Its message: " + AuthFailureMessages.oneLine(reason)));
    }

    private <T> CompletableFuture<T> step(CompletableFuture<T> step) {
        return Async.on(loop, step).exceptionally(problem -> {
            throw new MirrorException(
                    ErrorCode.SASL_AUTHENTICATION_FAILED,
                    "Failed to log in at %s: %s.".formatted(address, AuthFailureMessages.describe(problem)));
        });
    }

    /** Completes once requests can be sent. */
    public CompletableFuture<SourceConnection> ready() {
        return failure == null ? ready : CompletableFuture.failedFuture(failure);
    }

    /** The source's highest version of an API; -1 if it lacks the API. */
    public int highest(ApiKey key) {
        ApiVersionsResponse.@Nullable ApiVersion range = versions.get(key.id());
        return range == null ? -1 : range.maxVersion();
    }

    /** The highest version up to {@code max} that the source has. */
    public int version(ApiKey key, int min, int max) {
        int version = Math.min(max, highest(key));
        if (version < min) {
            throw new MirrorException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "The source broker %s lacks version %d of %s. A source must be Apache Kafka 2.1 or later."
                            .formatted(address, min, key.apiName()));
        }
        return version;
    }

    /** A response's bytes are valid only in the dependents that are attached before it arrives. */
    public <R extends Response> CompletableFuture<R> send(Request request, int version, long timeoutMs, Class<R> type) {
        if (failure != null) {
            return CompletableFuture.failedFuture(failure);
        }
        var result = new CompletableFuture<Response>();
        Objects.requireNonNull(link).send(request, (short) version);
        inFlight.add(new Call(result, after(timeoutMs, "it did not respond in time")));
        return result.thenApply(type::cast);
    }

    public boolean isClosed() {
        return failure != null;
    }

    /** Fails the requests in flight. */
    public void close() {
        lost("the mirror closed the connection");
    }

    private void lost(String reason) {
        String hint = ready.isDone() ? "" : " Check the mirror's bootstrap.servers and security.protocol.";
        fail(MirrorException.retriable("Cannot reach the source broker %s: %s.%s".formatted(address, reason, hint)));
    }

    private void fail(MirrorException cause) {
        if (failure != null) {
            return;
        }
        failure = cause;
        setup.cancel();
        session.cancel();
        if (link != null) {
            link.close();
        }
        ready.completeExceptionally(cause);
        for (Call call = inFlight.poll(); call != null; call = inFlight.poll()) {
            call.timeout.cancel();
            call.result.completeExceptionally(cause);
        }
    }

    private final class Events implements PeerLink.Events {
        private final CompletableFuture<Boolean> connected;

        Events(CompletableFuture<Boolean> connected) {
            this.connected = connected;
        }

        @Override
        public void connected() {
            connected.complete(true);
        }

        @Override
        public void response(Response response) {
            Call call = inFlight.remove();
            call.timeout.cancel();
            call.result.complete(response);
        }

        @Override
        public void closed(String reason) {
            lost(reason);
        }
    }
}
