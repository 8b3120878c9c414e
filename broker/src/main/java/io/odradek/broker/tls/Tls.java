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
public final class Tls {
    /**
     * At most so much of an answer is encrypted into one buffer: a quarter of what consumers ask of a partition, with
     * room for what stands around it. Larger ones outgrow a processor's cache.
     */
    public static final int PORTION_BYTES = 264 << 10;

    private final TlsSettings settings;
    private final Offer offer;
    private final SslProvider provider;
    private final List<String> suites;
    private final @Nullable SecureRandom random;
    private final KeyRing<Contexts> ring;

    private record Contexts(SslContext accepting, SslContext connecting) {}

    private Tls(TlsSettings settings, Disk disk) throws TlsException {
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
    public static Tls open(TlsSettings settings, Disk disk) throws TlsException {
        return new Tls(settings, disk);
    }

    /** For a connection that came in. */
    public SslHandler accept(ByteBufAllocator allocator) {
        SslHandler handler = ring.current().accepting.newHandler(allocator);
        handler.setWrapDataSize(PORTION_BYTES);
        return handler;
    }

    /** For a connection to another broker. */
    public SslHandler connect(ByteBufAllocator allocator, String host, int port) {
        return ring.current().connecting.newHandler(allocator, host, port);
    }

    /** Whether incoming handshakes must pass a {@link ClientSignatureScanner}. */
    public boolean needsSignatureScan() {
        return provider != SslProvider.JDK
                && settings.clientAuth() != ClientAuth.NONE
                && offer.policy().disablesSha1Signatures();
    }

    /** Which keys it uses, and whom a certificate makes of its owner. */
    public KeyRing<?> keys() {
        return ring;
    }

    /** Whether BoringSSL encrypts; else the JDK does. */
    public boolean isNative() {
        return provider != SslProvider.JDK;
    }

    /** Whether everybody has to show a certificate. */
    public boolean asksForCertificates() {
        return settings.asksForCertificates();
    }

    private Contexts contexts(Keys keys) throws GeneralSecurityException, IOException {
        SslContextBuilder accepting = isNative()
                ? SslContextBuilder.forServer(
                        new OpenSslCachingX509KeyManagerFactory(Sha1Guard.keyManagers(keys, offer.policy())))
                : SslContextBuilder.forServer(keys.privateKey(), keys.certificates());
        accepting.clientAuth(settings.clientAuth()).protocols(offer.protocols());
        SslContextBuilder connecting = SslContextBuilder.forClient()
                .keyManager(keys.privateKey(), keys.certificates())
                // Netty verifies host names unless it is told not to.
                .endpointIdentificationAlgorithm(settings.checksHosts() ? "HTTPS" : null)
                .protocols(offer.outgoingProtocols(settings.jsse().protocol()));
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
