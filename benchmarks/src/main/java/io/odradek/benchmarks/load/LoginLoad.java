package io.odradek.benchmarks.load;

import com.google.protobuf.ByteString;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.sasl.ScramLogin;
import io.odradek.controller.image.ScramHash;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import io.odradek.it.cluster.SecureListeners;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;

/**
 * Performs only the connection setup of a Java client: a full TLS handshake, ApiVersions and SCRAM-SHA-512. A real
 * client takes ten times as long to start, which is too slow for the thousands of logins that warm up the nodes.
 */
public final class LoginLoad {
    private LoginLoad() {}

    /** Logs in {@code count} times in sequence, at the first broker. */
    public static void perform(int count, ProcessCluster cluster, SecureListeners listener) throws Exception {
        var broker = URI.create("//" + SecureListeners.bootstrap(cluster).split(",")[0]);
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(listener.truststore());
        var login = new ScramLogin(ScramHash.SHA_512, SecureListeners.USER, listener.password(), new SecureRandom());
        for (int i = 0; i < count; i++) {
            SSLContext tls = SSLContext.getInstance("TLS"); // A new context has no TLS session to resume.
            tls.init(null, trust.getTrustManagers(), null);
            try (var connection =
                    new RawConnection(tls.getSocketFactory().createSocket(broker.getHost(), broker.getPort()))) {
                logIn(connection, login, broker.getHost());
            }
        }
    }

    private static void logIn(RawConnection connection, SaslLogin login, String host)
            throws IOException, SaslLogin.LoginFailedException {
        connection.call((short) 0, new ApiVersionsRequestData(), new ApiVersionsResponseData());
        connection.call(
                (short) 1,
                new SaslHandshakeRequestData().setMechanism(login.mechanism()),
                new SaslHandshakeResponseData());
        SaslLogin.Conversation conversation = login.begin(host);
        Optional<ByteString> next = Optional.of(conversation.first());
        while (next.isPresent()) {
            var response = connection.call(
                    (short) 2,
                    new SaslAuthenticateRequestData().setAuthBytes(next.get().toByteArray()),
                    new SaslAuthenticateResponseData());
            next = conversation.next(ByteString.copyFrom(response.authBytes()));
        }
    }
}
