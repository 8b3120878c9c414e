package io.odradek.broker.tls;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the connections to controllers, with the keys that are on the disk now. It is {@link Tls} for the copy of Netty
 * inside gRPC. Thread-safe.
 */
public final class ControlTls {
    private final TlsSettings settings;
    private final Offer offer;
    private final SslProvider provider;
    private final List<String> suites;
    private final @Nullable SecureRandom random;
    private final KeyRing<Contexts> ring;

    /** @param accepting null on a node that is no controller */
    private record Contexts(@Nullable SslContext accepting, SslContext connecting) {}

    private ControlTls(TlsSettings settings, Disk disk) throws TlsException {
        this.settings = settings;
        this.offer = settings.offer();
        this.random = settings.jsse().random();
        List<String> ofBoringSsl = !settings.jsse().requireJdk() && OpenSsl.isAvailable()
                ? offer.forBoringSsl(OpenSsl::isCipherSuiteAvailable)
                : List.of();
        this.provider = ofBoringSsl.isEmpty() ? SslProvider.JDK : SslProvider.OPENSSL;
        this.suites = ofBoringSsl.isEmpty() ? offer.suites() : ofBoringSsl;
        this.ring = new KeyRing<>(settings, disk, this::contexts);
    }

    /**
     * @throws TlsException when the keys cannot be used
     */
    public static ControlTls open(TlsSettings settings, Disk disk) throws TlsException {
        return new ControlTls(settings, disk);
    }

    /** For a connection that came in at the controller listener. */
    public SslContext accepting() {
        return Objects.requireNonNull(ring.current().accepting, "this node is no controller");
    }

    /** For a connection to a controller. */
    public SslHandler connect(ByteBufAllocator allocator, String host, int port) {
        return ring.current().connecting.newHandler(allocator, host, port);
    }

    /** Whether incoming handshakes must pass a {@link ClientSignatureScanner}. */
    public boolean needsSignatureScan() {
        return provider != SslProvider.JDK
                && settings.clientAuth() != io.netty.handler.ssl.ClientAuth.NONE
                && offer.policy().disablesSha1Signatures();
    }

    /** Which keys it uses, and whom a certificate makes of its owner. */
    public KeyRing<?> keys() {
        return ring;
    }

    private Contexts contexts(Keys keys) throws GeneralSecurityException, IOException {
        if (settings.asksForCertificates() && keys.trusted().isEmpty()) {
            throw new TlsException(settings.trust().setting()
                    + " is not set: name the file with the certificates that sign those of the nodes");
        }
        SslContextBuilder connecting = SslContextBuilder.forClient();
        if (!keys.chain().isEmpty()) {
            connecting.keyManager(keys.privateKey(), keys.certificates());
        }
        configure(connecting, keys)
                .endpointIdentificationAlgorithm(settings.checksHosts() ? "HTTPS" : null)
                .protocols(offer.outgoingProtocols(settings.jsse().protocol()));
        return new Contexts(settings.accepts() ? server(keys) : null, connecting.build());
    }

    private SslContext server(Keys keys) throws GeneralSecurityException, IOException {
        SslContextBuilder builder = provider == SslProvider.JDK
                ? SslContextBuilder.forServer(keys.privateKey(), keys.certificates())
                : SslContextBuilder.forServer(
                        new OpenSslCachingX509KeyManagerFactory(Sha1Guard.keyManagers(keys, offer.policy())));
        return configure(builder, keys)
                .clientAuth(ClientAuth.valueOf(settings.clientAuth().name()))
                .protocols(offer.protocols())
                .build();
    }

    private SslContextBuilder configure(SslContextBuilder builder, Keys keys) {
        keys.trusted().ifPresent(builder::trustManager);
        return GrpcSslContexts.configure(builder, provider).ciphers(suites).secureRandom(random);
    }
}
