package io.odradek.it.differential.security;

import io.odradek.it.cluster.RawConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.AuthenticationException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.apache.kafka.common.utils.Utils;

/** A {@link RawConnection} that logs in as a {@link Client}. A rejection is an {@link IOException}. */
final class LoginConnection implements AutoCloseable {
    private final Client client;
    private Socket socket;
    private RawConnection connection;

    LoginConnection(Client client, int port) throws IOException {
        this.client = client;
        socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port, InetAddress.ofLiteral(client.source()), 0);
        connection = new RawConnection(socket, "probe");
    }

    void authenticate(Keys keys, Map<String, String> tokens) throws IOException, GeneralSecurityException {
        if (!client.tls().isEmpty()) {
            startTls(keys);
        }
        if (client.mechanism().isEmpty()) {
            return;
        }
        var offer = (SaslHandshakeResponseData) call(new SaslHandshakeRequestData().setMechanism(client.mechanism()), 1)
                .data();
        if (offer.errorCode() != 0) {
            throw new AuthenticationException("the mechanism is not enabled");
        }
        switch (client.mechanism()) {
            case "PLAIN" -> sendOnlyMessage("\0" + client.user() + "\0" + client.secret());
            case Client.OAUTHBEARER -> sendOnlyMessage("n,,\1auth=Bearer " + tokens.get(client.secret()) + "\1\1");
            default -> scram();
        }
    }

    AbstractResponse call(ApiMessage request, int version) throws IOException {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        ApiMessage response = connection.call((short) version, request, api.messageType.newResponse());
        return AbstractResponse.parseResponse(
                api, MessageUtil.toByteBufferAccessor(response, (short) version), (short) version);
    }

    /** Whether the server responds to the HTTP/2 preface with a SETTINGS frame, as a gRPC server does. */
    boolean speaksHttp2() throws IOException {
        socket.getOutputStream()
                .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII));
        byte[] frame = socket.getInputStream().readNBytes(4);
        return frame.length == 4 && frame[0] == 0 && frame[3] == 4;
    }

    private void startTls(Keys keys) throws IOException, GeneralSecurityException {
        var tls = (SSLSocket) keys.context(client.certificate())
                .getSocketFactory()
                .createSocket(socket, "localhost", socket.getPort(), true);
        socket = tls;
        connection = new RawConnection(tls, "probe");
        if (client.tls().startsWith("TLSv")) {
            tls.setEnabledProtocols(new String[] {client.tls()});
        } else if (client.tls().startsWith("TLS_")) {
            tls.setEnabledCipherSuites(new String[] {client.tls()});
        }
        tls.startHandshake();
    }

    private void sendOnlyMessage(String message) throws IOException {
        // OAUTHBEARER reports a failure as a challenge.
        if (exchange(message.getBytes(StandardCharsets.UTF_8)).length > 0) {
            throw new AuthenticationException("the token was rejected");
        }
    }

    private void scram() throws IOException, GeneralSecurityException {
        var scram = new ScramSaslClient(ScramMechanism.forMechanismName(client.mechanism()), this::supplyCredentials);
        byte[] message = scram.evaluateChallenge(new byte[0]);
        while (!scram.isComplete()) {
            message = scram.evaluateChallenge(exchange(message));
        }
    }

    private void supplyCredentials(Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                name.setName(client.user());
            } else if (callback instanceof PasswordCallback password) {
                password.setPassword(client.secret().toCharArray());
            }
        }
    }

    private byte[] exchange(byte[] message) throws IOException {
        var response = (SaslAuthenticateResponseData)
                call(new SaslAuthenticateRequestData().setAuthBytes(message), 2).data();
        if (response.errorCode() != 0) {
            throw new AuthenticationException(response.errorMessage());
        }
        return response.authBytes();
    }

    @Override
    public void close() {
        Utils.closeQuietly(socket, "probe");
    }
}
