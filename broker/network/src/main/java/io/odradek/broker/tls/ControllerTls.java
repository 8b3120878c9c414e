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
 * TLS for connections to controllers, using the most recently loaded keystore. The counterpart of {@link ListenerTls}
 * for the shaded copy of Netty inside gRPC. Thread-safe.
 */
public final class ControllerTls {
    private final TlsSettings settings;
    private final TlsCipherPolicy cipherPolicy;
    private final SslProvider provider;
    private final List<String> suites;
    private final @Nullable SecureRandom random;
    private final KeyStoreReloader<Contexts> keyReloader;

    /**
     * @param accepting null on a node that is not a controller
     */
    private record Contexts(@Nullable SslContext accepting, SslContext connecting) {}

    private ControllerTls(TlsSettings settings, Disk disk) throws TlsException {
        this.settings = settings;
        this.cipherPolicy = settings.cipherPolicy();
        this.random = settings.jsse().random();
        List<String> boringSslSuites = !settings.jsse().requireJdk() && OpenSsl.isAvailable()
                ? cipherPolicy.forBoringSsl(OpenSsl::isCipherSuiteAvailable)
                : List.of();
        this.provider = boringSslSuites.isEmpty() ? SslProvider.JDK : SslProvider.OPENSSL;
        this.suites = boringSslSuites.isEmpty() ? cipherPolicy.suites() : boringSslSuites;
        this.keyReloader = new KeyStoreReloader<>(settings, disk, this::contexts);
    }

    /**
     * @throws TlsException if the keystore or truststore cannot be used
     */
    public static ControllerTls open(TlsSettings settings, Disk disk) throws TlsException {
        return new ControllerTls(settings, disk);
    }

    /** Returns the context for connections accepted on the controller listener. */
    public SslContext accepting() {
        return Objects.requireNonNull(keyReloader.current().accepting, "this node is not a controller");
    }

    /** Creates the handler for an outgoing connection to a controller. */
    public SslHandler connect(ByteBufAllocator allocator, String host, int port) {
        return keyReloader.current().connecting.newHandler(allocator, host, port);
    }

    /** Whether incoming handshakes must pass a {@link ClientSignatureScanner}. */
    public boolean needsSignatureScan() {
        return provider != SslProvider.JDK
                && settings.clientAuth() != io.netty.handler.ssl.ClientAuth.NONE
                && cipherPolicy.policy().disablesSha1Signatures();
    }

    /** Returns the keystore in use, which also maps certificates to principals. */
    public KeyStoreReloader<?> keys() {
        return keyReloader;
    }

    private Contexts contexts(KeyMaterial keys) throws GeneralSecurityException, IOException {
        if (settings.requiresClientAuth() && keys.trusted().isEmpty()) {
            throw new TlsException(settings.trust().setting()
                    + " is not set: specify a truststore with the CA certificates that sign the"
                    + " nodes' certificates");
        }
        SslContextBuilder connecting = SslContextBuilder.forClient();
        if (!keys.chain().isEmpty()) {
            connecting.keyManager(keys.privateKey(), keys.certificates());
        }
        configure(connecting, keys)
                .endpointIdentificationAlgorithm(settings.verifiesHostNames() ? "HTTPS" : null)
                .protocols(cipherPolicy.outgoingProtocols(settings.jsse().protocol()));
        return new Contexts(settings.accepts() ? server(keys) : null, connecting.build());
    }

    private SslContext server(KeyMaterial keys) throws GeneralSecurityException, IOException {
        SslContextBuilder builder = provider == SslProvider.JDK
                ? SslContextBuilder.forServer(keys.privateKey(), keys.certificates())
                : SslContextBuilder.forServer(
                        new OpenSslCachingX509KeyManagerFactory(Sha1Guard.keyManagers(keys, cipherPolicy.policy())));
        return configure(builder, keys)
                .clientAuth(ClientAuth.valueOf(settings.clientAuth().name()))
                .protocols(cipherPolicy.protocols())
                .build();
    }

    private SslContextBuilder configure(SslContextBuilder builder, KeyMaterial keys) {
        keys.trusted().ifPresent(builder::trustManager);
        return GrpcSslContexts.configure(builder, provider).ciphers(suites).secureRandom(random);
    }
}
