package io.odradek.log.s3;

import static io.odradek.common.objectstore.StoreSetting.ENDPOINT;
import static io.odradek.common.objectstore.StoreSetting.PATH_STYLE;
import static io.odradek.common.objectstore.StoreSetting.REGION;
import static io.odradek.common.objectstore.StoreSetting.TRUSTSTORE;

import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Locale;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.utils.ProxyConfigProvider;

/** Configures the SDK's client. */
final class S3Clients {
    /** One retry covers a pooled connection that the server has closed. The callers retry the rest, with backoff. */
    private static final int ATTEMPTS = 2;

    /** Limits how long connections stay on an address that DNS no longer returns. */
    private static final Duration CONNECTION_LIFETIME = Duration.ofMinutes(5);

    /** A body up to this size fits into the socket's buffer, so it is sent without waiting for 100 Continue. */
    private static final long SMALL_BODY_BYTES = 8 << 10;

    private S3Clients() {}

    static S3Client create(ObjectStoreConfig config) {
        Duration timeout = Duration.ofMillis(config.requestTimeoutMs());
        // A silent connection leaves time for another attempt, and its error arrives before the request times out.
        Duration silence = timeout.dividedBy(ATTEMPTS + 1).plusMillis(1);
        Apache5HttpClient.Builder http = Apache5HttpClient.builder()
                .maxConnections(config.concurrentReads()
                        + ObjectStoreConfig.CONCURRENT_WRITES
                        + ObjectStoreConfig.CONCURRENT_MAINTENANCE)
                .proxyConfiguration(proxy(config))
                .connectionTimeout(silence)
                .socketTimeout(silence)
                .connectionTimeToLive(CONNECTION_LIFETIME);
        if (config.has(TRUSTSTORE)) {
            TrustManager[] trustManagers = trustManagers(config);
            http.tlsTrustManagersProvider(() -> trustManagers);
        }
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(http)
                .region(region(config))
                .credentialsProvider(S3Credentials.of(config))
                .forcePathStyle(Boolean.parseBoolean(config.get(PATH_STYLE)))
                // Uploads carry a checksum of our own, and readers verify the CRCs inside the objects.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(
                        s3 -> s3.chunkedEncodingEnabled(false).expectContinueThresholdInBytes(SMALL_BODY_BYTES))
                .overrideConfiguration(override -> override.apiCallTimeout(timeout)
                        .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(ATTEMPTS)
                                .build()));
        if (config.has(ENDPOINT)) {
            builder.endpointOverride(URI.create(config.get(ENDPOINT))).addPlugin(LegacyMd5Plugin.create());
        }
        return builder.build();
    }

    /** The SDK would take the proxy for the scheme with which it talks to the proxy, and not for that of the endpoint. */
    private static ProxyConfiguration proxy(ObjectStoreConfig config) {
        String scheme = config.get(ENDPOINT).startsWith("http:") ? "http" : "https";
        ProxyConfigProvider found = ProxyConfigProvider.fromSystemEnvironmentSettings(true, true, scheme);
        ProxyConfiguration.Builder proxy =
                ProxyConfiguration.builder().useSystemPropertyValues(false).useEnvironmentVariableValues(false);
        if (found != null && found.host() != null && !found.host().isEmpty()) {
            try {
                proxy.endpoint(new URI(
                                "http", null, found.host(), found.port() > 0 ? found.port() : 80, null, null, null))
                        .username(found.userName().orElse(null))
                        .password(found.password().orElse(null))
                        .nonProxyHosts(found.nonProxyHosts());
            } catch (URISyntaxException e) {
                throw new ObjectStoreException(
                        Kind.MISCONFIGURED,
                        "The proxy in %s_PROXY or %s.proxyHost is not a valid host name"
                                .formatted(scheme.toUpperCase(Locale.ROOT), scheme),
                        e);
            }
        }
        return proxy.build();
    }

    private static Region region(ObjectStoreConfig config) {
        if (config.has(REGION)) {
            return Region.of(config.get(REGION));
        }
        try {
            // The region of the machine says nothing about another vendor's server.
            return config.has(ENDPOINT)
                    ? new SystemSettingsRegionProvider().getRegion()
                    : new DefaultAwsRegionProviderChain().getRegion();
        } catch (SdkException e) {
            if (config.has(ENDPOINT)) {
                return Region.US_EAST_1;
            }
            throw new ObjectStoreException(
                    Kind.MISCONFIGURED,
                    "The region of %s is unknown: set %s, or %s for a server other than Amazon S3"
                            .formatted(config.location(), config.keyOf(REGION), config.keyOf(ENDPOINT)),
                    e);
        }
    }

    private static TrustManager[] trustManagers(ObjectStoreConfig config) {
        try (InputStream pem = Files.newInputStream(Path.of(config.get(TRUSTSTORE)))) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                trusted.setCertificateEntry("ca-" + trusted.size(), certificate);
            }
            if (trusted.size() == 0) {
                throw new IOException("the file is empty");
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(trusted);
            return factory.getTrustManagers();
        } catch (IOException | GeneralSecurityException | InvalidPathException e) {
            throw new ObjectStoreException(
                    Kind.MISCONFIGURED,
                    "Failed to read PEM certificates from the file that %s names: %s"
                            .formatted(config.keyOf(TRUSTSTORE), e),
                    e);
        }
    }
}
