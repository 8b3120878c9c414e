package io.odradek.broker.tls;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.odradek.log.io.Disk;
import java.io.IOException;
import javax.net.ssl.TrustManagerFactory;

/**
 * Encrypts the connections to controllers, with the keys that are on the disk now. Both ends show a
 * certificate. Thread-safe.
 */
public final class ControlTls {
    private final TlsSettings settings;
    private final Offer offer;
    private final KeyRing<Contexts> ring;

    private record Contexts(SslContext accepting, SslContext connecting) {}

    private ControlTls(TlsSettings settings, Disk disk) throws TlsException {
        this.settings = settings;
        this.offer = settings.offer();
        this.ring = new KeyRing<>(settings, disk, this::contexts);
    }

    /**
     * @throws TlsException when the keys cannot be used
     */
    public static ControlTls open(TlsSettings settings, Disk disk) throws TlsException {
        return new ControlTls(settings, disk);
    }

    /**
     * For a controller's listener.
     *
     * @param alsoPlain whether those are let in, too, who do not encrypt
     */
    public ServerCredentials accepting(boolean alsoPlain) {
        return InternalNettyServerCredentials.create(
                new Negotiation(() -> InternalProtocolNegotiators.serverTls(ring.current().accepting), alsoPlain));
    }

    /** For the next connection to a controller. */
    public ChannelCredentials connecting() {
        return NettySslContextChannelCredentials.create(ring.current().connecting);
    }

    /** Which keys it uses, and whom a certificate makes of its owner. */
    public KeyRing<?> keys() {
        return ring;
    }

    private Contexts contexts(Keys keys) throws IOException {
        TrustManagerFactory trusted = keys.trusted()
                .orElseThrow(() -> new TlsException(settings.trust().setting()
                        + " is not set: name the file with the certificates that sign those of the nodes"));
        SslContextBuilder connecting = SslContextBuilder.forClient().keyManager(keys.key(), keys.certificates());
        if (settings.checksHosts()) {
            connecting.trustManager(trusted);
        } else {
            connecting.trustManager(new AnyHost(trusted));
        }
        return new Contexts(
                common(SslContextBuilder.forServer(keys.key(), keys.certificates())
                        .trustManager(trusted)
                        .clientAuth(ClientAuth.REQUIRE)),
                common(connecting));
    }

    private SslContext common(SslContextBuilder builder) throws IOException {
        if (offer.suites().isEmpty()) {
            GrpcSslContexts.configure(builder);
        } else {
            // The JDK keeps to any choice of suites, and little is encrypted here.
            GrpcSslContexts.configure(builder, SslProvider.JDK).ciphers(offer.suites());
        }
        return builder.protocols(offer.protocols()).build();
    }
}
