package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.odradek.broker.security.LoginSettings;
import io.odradek.broker.security.PlainMechanism;
import io.odradek.broker.security.PluginMechanism;
import io.odradek.broker.security.RenewedMechanism;
import io.odradek.broker.security.SaslMechanism;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.SaslAuthenticateRequest;
import io.odradek.wire.message.SaslAuthenticateResponse;
import io.odradek.wire.message.SaslHandshakeRequest;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a client may say before it is known, and in which order. */
@Timeout(30)
final class AuthenticationTest {
    private static final PlainMechanism PLAIN = new PlainMechanism(Map.of("anna", "secret", "otto", "word"));
    private static final String RIGHT = "\0anna\0secret";

    private static final long SESSION_MS = 10_000;

    private static final class Transport implements Authentication.Transport {
        final List<String> failures = new ArrayList<>();

        @Override
        public Executor loop() {
            return Runnable::run;
        }

        @Override
        public InetAddress address() {
            return InetAddress.getLoopbackAddress();
        }

        @Override
        public @Nullable SSLSession tlsSession() {
            return null;
        }

        @Override
        public void failed(String mechanism, String claimedUser, String why) {
            failures.add(mechanism + " " + claimedUser);
        }
    }

    private long now = 1_000_000;
    private final Transport transport = new Transport();
    private final Authentication authentication = authentication(PLAIN);
    private final Shards shards = new Shards(1);
    private final KafkaPort port =
            new KafkaPort(shards, new PortSettings(1 << 20, 5, 1 << 20, -1, -1, 50, 10, 10, 60_000), new NetMetrics());
    private int at;

    private Authentication authentication(SaslMechanism mechanism) {
        return new Authentication(LoginSettings.of(List.of(mechanism)), () -> Instant.ofEpochMilli(now), transport);
    }

    @BeforeEach
    void open() throws IOException {
        at = port.open(
                        "SHY",
                        "127.0.0.1",
                        0,
                        new HandlerRegistry(List.of(
                                unheard(ApiKey.SASL_HANDSHAKE),
                                unheard(ApiKey.SASL_AUTHENTICATE),
                                unheard(ApiKey.METADATA))),
                        List.of(PLAIN),
                        null)
                .port();
    }

    private static TestHandler<Request> unheard(ApiKey key) {
        return new TestHandler<>(key, (request, _) -> {
            throw new AssertionError(request + " of a stranger came through");
        });
    }

    @AfterEach
    void close() {
        port.close();
        shards.close();
    }

    private static SaslAuthenticateRequest message(String text) {
        return new SaslAuthenticateRequest(ByteString.copyFromUtf8(text).asReadOnlyByteBuffer());
    }

    @Test
    void aClientIsKnownOnceItsMechanismSaysSo() {
        assertEquals(
                ErrorCode.NONE.code(),
                authentication
                        .choose(new SaslHandshakeRequest("PLAIN"), (short) 1)
                        .errorCode());
        assertFalse(authentication.isDone());
        assertEquals("before it has authenticated; this listener wants SASL", authentication.hindrance());
        SaslAuthenticateResponse answer = hear(authentication, RIGHT);
        assertEquals(ErrorCode.NONE.code(), answer.errorCode());
        assertEquals(0, answer.sessionLifetimeMs(), "for ever");
        assertTrue(authentication.isDone());
        assertEquals("", authentication.hindrance());
        assertEquals("User:anna", authentication.principal());
    }

    @Test
    void aWrongPasswordIsToldAsApacheKafkaDoesAndLoggedInFull() {
        var _ = authentication.choose(new SaslHandshakeRequest("PLAIN"), (short) 1);
        SaslAuthenticateResponse answer = hear(authentication, "\0anna\0guess");
        assertEquals(ErrorCode.SASL_AUTHENTICATION_FAILED.code(), answer.errorCode());
        assertEquals("Authentication failed: Invalid username or password", answer.errorMessage());
        assertEquals(
                "its authentication by PLAIN failed: the password of user 'anna' is another", authentication.refusal());
        assertFalse(authentication.isDone());
        assertEquals(List.of("PLAIN anna"), transport.failures);
    }

    @Test
    void theOrderIsKept() {
        assertEquals(
                ErrorCode.ILLEGAL_SASL_STATE.code(), hear(authentication, RIGHT).errorCode());
        Authentication other = authentication(PLAIN);
        var unknown = other.choose(new SaslHandshakeRequest("GSSAPI"), (short) 1);
        assertEquals(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code(), unknown.errorCode());
        assertEquals(List.of("PLAIN"), unknown.mechanisms());
        assertFalse(other.refusal().isEmpty());
    }

    @Test
    void whoseSessionEndsAuthenticatesAgainAndAsksOnMeanwhile() {
        Authentication renewed =
                authentication(new RenewedMechanism(PLAIN, SESSION_MS, () -> Instant.ofEpochMilli(now)));
        assertEquals(SESSION_MS, logIn(renewed, RIGHT).sessionLifetimeMs());
        now += SESSION_MS - 1;
        var _ = renewed.choose(new SaslHandshakeRequest("PLAIN"), (short) 1);
        assertEquals("", renewed.hindrance());
        assertEquals(SESSION_MS, hear(renewed, RIGHT).sessionLifetimeMs());
        now += SESSION_MS;
        assertEquals("after the end of its session, for it did not authenticate again", renewed.hindrance());
    }

    @Test
    void nobodyBecomesAnotherOnTheWay() {
        assertEquals(ErrorCode.NONE.code(), logIn(authentication, RIGHT).errorCode());
        assertEquals(
                ErrorCode.SASL_AUTHENTICATION_FAILED.code(),
                logIn(authentication, "\0otto\0word").errorCode());
        assertEquals(
                "its authentication by PLAIN failed: it was User:anna before, and is User:otto now",
                authentication.refusal());
        assertEquals("User:anna", authentication.principal());
    }

    @Test
    void reauthenticationCannotChangeTheMechanism() {
        SaslMechanism other = new PluginMechanism("OAUTHBEARER", () -> _ -> new CompletableFuture<>());
        var both = new Authentication(LoginSettings.of(List.of(PLAIN, other)), () -> Instant.EPOCH, transport);
        assertEquals(ErrorCode.NONE.code(), logIn(both, RIGHT).errorCode());
        assertEquals(
                ErrorCode.ILLEGAL_SASL_STATE.code(),
                both.choose(new SaslHandshakeRequest("OAUTHBEARER"), (short) 1).errorCode());
        assertFalse(both.refusal().isEmpty());
    }

    private static SaslAuthenticateResponse logIn(Authentication at, String message) {
        assertEquals(
                ErrorCode.NONE.code(),
                at.choose(new SaslHandshakeRequest("PLAIN"), (short) 1).errorCode());
        return hear(at, message);
    }

    private static SaslAuthenticateResponse hear(Authentication at, String message) {
        return at.hear(message(message)).join().orElseThrow();
    }

    @Test
    void messagesInFramesOfTheirOwnAreUnderstood() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), at)) {
            send(socket, new SaslHandshakeRequest("PLAIN"), 0);
            var in = new DataInputStream(socket.getInputStream());
            in.readNBytes(in.readInt());
            byte[] token = RIGHT.getBytes(StandardCharsets.UTF_8);
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(token.length);
            out.write(token);
            assertEquals(0, in.readInt(), "PLAIN has nothing to add");
        }
    }

    @Test
    void whoGuessedWrongIsHeardNoMore() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), at)) {
            send(socket, new SaslHandshakeRequest("PLAIN"), 1);
            send(socket, message("\0anna\0guess"), 0);
            send(socket, message(RIGHT), 0);
            var in = new DataInputStream(socket.getInputStream());
            in.readNBytes(in.readInt());
            in.readNBytes(in.readInt());
            assertEquals(-1, in.read());
        }
    }

    @Test
    void strangersAreToldNothing() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), at)) {
            send(socket, MetadataRequest.builder().build(), 1);
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    @Test
    void strangersSendNothingLarge() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), at)) {
            new DataOutputStream(socket.getOutputStream()).writeInt(100_000);
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    private static void send(Socket socket, Request request, int version) throws IOException {
        socket.getOutputStream()
                .write(OutFrame.request(1, "test", request, (short) version)
                        .toBuffer()
                        .array());
    }
}
