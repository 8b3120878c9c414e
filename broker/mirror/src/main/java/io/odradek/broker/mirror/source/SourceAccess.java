package io.odradek.broker.mirror.source;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.sasl.config.ClientLogin;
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
        PeerTransport transport, @Nullable ClientLogin login) {
    /** Completes on {@code loop}, after reading the keystore and truststore and getting a token or ticket, if any. */
    public static CompletableFuture<SourceAccess> open(MirrorHost host, Map<String, String> configs, Shard loop) {
        String protocol = MirrorKeys.PROTOCOL.in(configs);
        Executor executor = protocol.endsWith("SSL") ? host.io() : Runnable::run;
        CompletableFuture<SourceAccess> access = CompletableFuture.supplyAsync(() -> transport(host, configs), executor)
                .thenCompose(transport -> protocol.startsWith("SASL")
                        ? login(host, configs).thenApply(login -> new SourceAccess(transport, login))
                        : CompletableFuture.completedFuture(new SourceAccess(transport, null)));
        return Async.on(loop, access);
    }

    private static PeerTransport transport(MirrorHost host, Map<String, String> configs) {
        try {
            @Nullable
            TlsConnector tls = MirrorKeys.PROTOCOL.in(configs).endsWith("SSL")
                    ? TlsConnector.ofClient(configs, host.disk())
                    : null;
            return host.peers().toOtherCluster(MirrorKeys.CLIENT_ID.in(configs), tls);
        } catch (TlsException | ConfigException e) {
            throw unusable(host, e);
        }
    }

    private static CompletableFuture<ClientLogin> login(MirrorHost host, Map<String, String> configs) {
        return host.logins().of(configs).exceptionally(failure -> {
            throw failure.getCause() instanceof ConfigException e ? unusable(host, e) : MirrorException.of(failure);
        });
    }

    private static MirrorException unusable(MirrorHost host, Exception cause) {
        return new MirrorException(
                ErrorCode.INVALID_CONFIG,
                "Broker %d cannot use the mirror's configs: %s".formatted(host.brokerId(), cause.getMessage()));
    }
}
