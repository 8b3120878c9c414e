package io.odradek.broker.mirror.source;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.sasl.config.ClientLogins;
import io.odradek.broker.tls.TlsConnector;
import io.odradek.broker.tls.TlsException;
import io.odradek.config.MirrorKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * How one mirror connects and logs in. Immutable.
 *
 * @param login null without SASL
 */
public record SourceAccess(
        PeerTransport transport, @Nullable SaslLogin login) {
    /** Completes on {@code loop}, after reading the keystore and truststore, if any. */
    public static CompletableFuture<SourceAccess> open(MirrorHost host, Map<String, String> configs, Shard loop) {
        Executor executor = MirrorKeys.PROTOCOL.in(configs).endsWith("SSL") ? host.io() : Runnable::run;
        return Async.on(loop, CompletableFuture.supplyAsync(() -> of(host, configs), executor));
    }

    private static SourceAccess of(MirrorHost host, Map<String, String> configs) {
        String protocol = MirrorKeys.PROTOCOL.in(configs);
        try {
            @Nullable TlsConnector tls = protocol.endsWith("SSL") ? TlsConnector.ofClient(configs, host.disk()) : null;
            return new SourceAccess(
                    host.peers().toOtherCluster(MirrorKeys.CLIENT_ID.in(configs), tls),
                    protocol.startsWith("SASL") ? login(host, configs) : null);
        } catch (TlsException | ConfigException e) {
            throw new MirrorException(
                    ErrorCode.INVALID_CONFIG,
                    "Broker %d cannot use the mirror's configs: %s".formatted(host.brokerId(), e.getMessage()));
        }
    }

    private static SaslLogin login(MirrorHost host, Map<String, String> configs) {
        if (!configs.containsKey(MirrorKeys.MECHANISM.name())
                || MirrorKeys.JAAS.in(configs).isEmpty()) {
            throw new ConfigException("SASL needs sasl.mechanism and sasl.jaas.config.");
        }
        return ClientLogins.of(MirrorKeys.MECHANISM.in(configs), MirrorKeys.JAAS.in(configs), host.random());
    }
}
