package io.odradek.broker.net;

import com.google.protobuf.ByteString;
import io.odradek.broker.security.Failures;
import io.odradek.broker.security.SaslLogin;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.SaslAuthenticateRequest;
import io.odradek.wire.message.SaslAuthenticateResponse;
import io.odradek.wire.message.SaslHandshakeRequest;
import io.odradek.wire.message.SaslHandshakeResponse;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Shows another broker who this one is: first of all, and when that ends. Confined to its connection's loop. */
final class PeerIntroduction {
    private static final short HANDSHAKE_VERSION = 1;
    private static final short AUTHENTICATE_VERSION = 2;

    private final PeerConnection connection;
    private final SaslLogin login;
    private final Executor loop;
    private final SaslLogin.Conversation conversation;

    PeerIntroduction(PeerConnection connection, SaslLogin login, String host, Executor loop) {
        this.loop = loop;
        this.connection = connection;
        this.login = login;
        this.conversation = login.begin(host);
    }

    void begin() {
        connection.send(new SaslHandshakeRequest(login.mechanism()), HANDSHAKE_VERSION);
    }

    void response(Response response) {
        switch (response) {
            case SaslHandshakeResponse handshake
            when handshake.errorCode() == ErrorCode.NONE.code() -> after(conversation.firstAsync(), this::say);
            case SaslHandshakeResponse handshake ->
                connection.end("it does not take this broker's sasl.mechanism.inter.broker.protocol, %s, but %s"
                        .formatted(login.mechanism(), String.join(", ", handshake.mechanisms())));
            case SaslAuthenticateResponse answer when answer.errorCode() == ErrorCode.NONE.code() -> hear(answer);
            case SaslAuthenticateResponse answer ->
                connection.end("it refused this broker's login (listener.name.NAME.%s.sasl.jaas.config): %s"
                        .formatted(login.mechanism().toLowerCase(Locale.ROOT), answer.errorMessage()));
            default -> throw new IllegalStateException("nothing else was asked");
        }
    }

    private void hear(SaslAuthenticateResponse answer) {
        after(
                conversation.nextAsync(ByteString.copyFrom(answer.authBytes())),
                next -> next.ifPresentOrElse(this::say, () -> connection.introduced(answer.sessionLifetimeMs())));
    }

    /** Continues on the loop, since Kerberos steps complete on other threads. */
    private <T> void after(CompletableFuture<T> step, Consumer<T> next) {
        var _ = step.whenCompleteAsync(
                (result, failure) -> {
                    if (failure != null) {
                        connection.end(Failures.describe(failure));
                    } else if (!connection.isClosed()) {
                        next.accept(result);
                    }
                },
                loop);
    }

    private void say(ByteString message) {
        connection.send(new SaslAuthenticateRequest(message.asReadOnlyByteBuffer()), AUTHENTICATE_VERSION);
    }
}
