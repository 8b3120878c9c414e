package io.odradek.broker.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslHandler;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.security.TlsKeys;
import io.odradek.log.io.Disk;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The TLS of outgoing connections. Thread-safe. */
public interface TlsConnector {
    SslHandler connect(ByteBufAllocator allocator, String host, int port);

    /**
     * For the {@code ssl.*} configs of a Kafka client. Reads its keystore and truststore, so it blocks.
     *
     * @throws TlsException if they cannot be used
     */
    static TlsConnector ofClient(Map<String, String> configs, Disk disk) throws TlsException {
        var settings = new TlsSettings(
                store(
                        configs,
                        TlsKeys.KEYSTORE,
                        TlsKeys.KEYSTORE_TYPE,
                        TlsKeys.KEYSTORE_PASSWORD,
                        List.of(TlsKeys.KEYSTORE_KEY, TlsKeys.KEYSTORE_CHAIN)),
                TlsKeys.KEY_PASSWORD.in(configs),
                store(
                        configs,
                        TlsKeys.TRUSTSTORE,
                        TlsKeys.TRUSTSTORE_TYPE,
                        TlsKeys.TRUSTSTORE_PASSWORD,
                        List.of(TlsKeys.TRUSTSTORE_CERTIFICATES)),
                ClientAuth.NONE,
                TlsKeys.PROTOCOLS.in(configs),
                TlsKeys.CIPHER_SUITES.in(configs),
                SslPrincipalMapper.parse(TlsKeys.PRINCIPAL_RULES.byDefault()),
                !TlsKeys.ENDPOINT_CHECK.in(configs).isEmpty(),
                new JsseOptions(
                        TlsKeys.CONTEXT_PROTOCOL.in(configs),
                        TlsKeys.PROVIDER.in(configs),
                        TlsKeys.TRUST_MANAGER.in(configs),
                        TlsKeys.SECURE_RANDOM.in(configs)),
                false);
        return ListenerTls.connector(settings, disk);
    }

    private static KeyStoreSource store(
            Map<String, String> configs,
            ConfigKey<String> location,
            ConfigKey<String> type,
            ConfigKey<String> password,
            List<ConfigKey<String>> inline)
            throws TlsException {
        String pem = inline.stream().map(key -> key.in(configs)).collect(Collectors.joining("\n"));
        if (pem.isBlank()) {
            return new KeyStoreSource(
                    location.name(), type.in(configs), location.in(configs), password.in(configs), "");
        }
        if (!location.in(configs).isEmpty()) {
            throw new TlsException("%s and %s are both set: remove one"
                    .formatted(location.name(), inline.getFirst().name()));
        }
        return new KeyStoreSource(inline.getFirst().name(), "PEM", "", "", pem);
    }
}
