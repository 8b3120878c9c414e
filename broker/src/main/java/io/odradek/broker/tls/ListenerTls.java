package io.odradek.broker.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the connections of one listener, and those to others' of the same name, with the keys that
 * are on the disk now. Thread-safe.
 */
public final class ListenerTls {
    /**
     * At most so much of an answer is encrypted into one buffer: a quarter of what consumers ask of a partition, with
     * room for what stands around it. Larger ones outgrow a processor's cache.
     */
    public static final int MAX_CHUNK_BYTES = 264 << 10;

    private final TlsSettings settings;
    private final TlsCipherPolicy cipherPolicy;
    private final SslProvider provider;
    private final List<String> suites;
    private final @Nullable SecureRandom random;
    private final KeyStoreReloader<Contexts> keyReloader;

    private record Contexts(SslContext accepting, SslContext connecting) {}

    private ListenerTls(TlsSettings settings, Disk disk) throws TlsException {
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
     * @throws TlsException when the keys cannot be used
     */
    public static ListenerTls open(TlsSettings settings, Disk disk) throws TlsException {
        return new ListenerTls(settings, disk);
    }

    /** For a connection that came in. */
    public SslHandler accept(ByteBufAllocator allocator) {
        SslHandler handler = keyReloader.current().accepting.newHandler(allocator);
        handler.setWrapDataSize(MAX_CHUNK_BYTES);
        return handler;
    }

    /** For a connection to another broker. */
    public SslHandler connect(ByteBufAllocator allocator, String host, int port) {
        return keyReloader.current().connecting.newHandler(allocator, host, port);
    }

    /** Whether incoming handshakes must pass a {@link ClientSignatureScanner}. */
    public boolean needsSignatureScan() {
        return provider != SslProvider.JDK
                && settings.clientAuth() != ClientAuth.NONE
                && cipherPolicy.policy().disablesSha1Signatures();
    }

    /** Which keys it uses, and whom a certificate makes of its owner. */
    public KeyStoreReloader<?> keys() {
        return keyReloader;
    }

    /** Whether BoringSSL encrypts; else the JDK does. */
    public boolean isNative() {
        return provider != SslProvider.JDK;
    }

    /** Whether everybody has to show a certificate. */
    public boolean requiresClientAuth() {
        return settings.requiresClientAuth();
    }

    private Contexts contexts(KeyMaterial keys) throws GeneralSecurityException, IOException {
        SslContextBuilder accepting = isNative()
                ? SslContextBuilder.forServer(
                        new OpenSslCachingX509KeyManagerFactory(Sha1Guard.keyManagers(keys, cipherPolicy.policy())))
                : SslContextBuilder.forServer(keys.privateKey(), keys.certificates());
        accepting.clientAuth(settings.clientAuth()).protocols(cipherPolicy.protocols());
        SslContextBuilder connecting = SslContextBuilder.forClient()
                .keyManager(keys.privateKey(), keys.certificates())
                // Netty verifies host names unless it is told not to.
                .endpointIdentificationAlgorithm(settings.verifiesHostNames() ? "HTTPS" : null)
                .protocols(cipherPolicy.outgoingProtocols(settings.jsse().protocol()));
        keys.trusted().ifPresent(trusted -> {
            accepting.trustManager(trusted);
            connecting.trustManager(trusted);
        });
        return new Contexts(build(accepting), build(connecting));
    }

    private SslContext build(SslContextBuilder builder) throws IOException {
        return builder.sslProvider(provider)
                // No other thread would do the handshake's work.
                .option(OpenSslContextOption.USE_TASKS, false)
                .secureRandom(random)
                .ciphers(suites)
                .build();
    }
}
