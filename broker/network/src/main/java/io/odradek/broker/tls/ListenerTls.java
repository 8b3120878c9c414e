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
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * TLS for the connections of one listener, and for connections to the same listener on other brokers, using the most
 * recently loaded keystore. Thread-safe.
 */
public final class ListenerTls implements TlsConnector {
    /**
     * The most bytes of a response that are encrypted into one buffer: 1/4 of a consumer's default fetch size per
     * partition, plus space for the surrounding fields. Larger chunks exceed the CPU cache.
     */
    public static final int MAX_CHUNK_BYTES = 264 << 10;

    private final TlsSettings settings;
    private final TlsCipherPolicy cipherPolicy;
    private final SslProvider provider;
    private final List<String> suites;
    private final @Nullable SecureRandom random;
    private final KeyStoreReloader<Contexts> keyReloader;

    /** @param accepting null without a keystore */
    private record Contexts(@Nullable SslContext accepting, SslContext connecting) {}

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
     * @throws TlsException if the keystore or truststore cannot be used
     */
    public static ListenerTls open(TlsSettings settings, Disk disk) throws TlsException {
        return new ListenerTls(settings, disk);
    }

    /** For settings that need not have a keystore. */
    static TlsConnector connector(TlsSettings settings, Disk disk) throws TlsException {
        return new ListenerTls(settings, disk);
    }

    /** Creates the handler for an accepted connection. */
    public SslHandler accept(ByteBufAllocator allocator) {
        SslHandler handler =
                Objects.requireNonNull(keyReloader.current().accepting).newHandler(allocator);
        handler.setWrapDataSize(MAX_CHUNK_BYTES);
        return handler;
    }

    /** Creates the handler for an outgoing connection to another broker. */
    @Override
    public SslHandler connect(ByteBufAllocator allocator, String host, int port) {
        return keyReloader.current().connecting.newHandler(allocator, host, port);
    }

    /** Whether incoming handshakes must pass a {@link ClientSignatureScanner}. */
    public boolean needsSignatureScan() {
        return provider != SslProvider.JDK
                && settings.clientAuth() != ClientAuth.NONE
                && cipherPolicy.policy().disablesSha1Signatures();
    }

    /** Returns the keystore in use, which also maps certificates to principals. */
    public KeyStoreReloader<?> keys() {
        return keyReloader;
    }

    /** Whether BoringSSL is used instead of the JDK's implementation. */
    public boolean isNative() {
        return provider != SslProvider.JDK;
    }

    /** Whether clients are asked for a certificate. */
    public boolean requestsClientAuth() {
        return settings.clientAuth() != ClientAuth.NONE;
    }

    /** Whether every client must present a certificate. */
    public boolean requiresClientAuth() {
        return settings.requiresClientAuth();
    }

    private Contexts contexts(KeyMaterial keys) throws GeneralSecurityException, IOException {
        SslContextBuilder connecting = SslContextBuilder.forClient()
                // Netty verifies host names unless this is set to null.
                .endpointIdentificationAlgorithm(settings.verifiesHostNames() ? "HTTPS" : null)
                .protocols(cipherPolicy.outgoingProtocols(settings.jsse().protocol()));
        keys.trusted().ifPresent(connecting::trustManager);
        if (keys.key() == null) {
            return new Contexts(null, build(connecting));
        }
        connecting.keyManager(keys.privateKey(), keys.certificates());
        SslContextBuilder accepting = isNative()
                ? SslContextBuilder.forServer(
                        new OpenSslCachingX509KeyManagerFactory(Sha1Guard.keyManagers(keys, cipherPolicy.policy())))
                : SslContextBuilder.forServer(keys.privateKey(), keys.certificates());
        accepting.clientAuth(settings.clientAuth()).protocols(cipherPolicy.protocols());
        keys.trusted().ifPresent(accepting::trustManager);
        return new Contexts(build(accepting), build(connecting));
    }

    private SslContext build(SslContextBuilder builder) throws IOException {
        return builder.sslProvider(provider)
                // There is no other thread to run delegated handshake tasks.
                .option(OpenSslContextOption.USE_TASKS, false)
                .secureRandom(random)
                .ciphers(suites)
                .build();
    }
}
