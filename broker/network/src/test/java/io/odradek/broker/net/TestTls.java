package io.odradek.broker.net;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.tls.JsseOptions;
import io.odradek.broker.tls.KeyStoreSource;
import io.odradek.broker.tls.ListenerTls;
import io.odradek.broker.tls.SslPrincipalMapper;
import io.odradek.broker.tls.TlsSettings;
import io.odradek.log.io.NioDisk;
import io.odradek.wire.frame.RawKafkaClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** A TLS listener on the loopback address, and its clients. */
final class TestTls {
    private TestTls() {}

    /** Returns the port. */
    static int listen(SocketServer server, HandlerRegistry handlers) throws IOException {
        var settings = new TlsSettings(
                pem("host-1.pem"),
                "",
                pem("ca.pem"),
                ClientAuth.NONE,
                List.of("TLSv1.3"),
                List.of(),
                SslPrincipalMapper.parse("DEFAULT"),
                true,
                JsseOptions.DEFAULT,
                true);
        return server.open("SSL", "127.0.0.1", 0, handlers, List.of(), ListenerTls.open(settings, new NioDisk()))
                .port();
    }

    static RawKafkaClient connect(int port) throws IOException {
        try (InputStream ca = resource("ca.pem")) {
            var client = (JdkSslContext) SslContextBuilder.forClient()
                    .sslProvider(SslProvider.JDK)
                    .trustManager(ca)
                    .build();
            return new RawKafkaClient(client.context().getSocketFactory().createSocket("127.0.0.1", port), "test");
        }
    }

    private static KeyStoreSource pem(String file) throws IOException {
        try (InputStream in = resource(file)) {
            return new KeyStoreSource(file, "PEM", "", "", new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static InputStream resource(String file) {
        return Objects.requireNonNull(TestTls.class.getResourceAsStream("/tls/" + file), file);
    }
}
