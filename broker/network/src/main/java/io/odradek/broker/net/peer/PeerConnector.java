package io.odradek.broker.net.peer;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPipeline;
import io.odradek.broker.net.EventLoopShard;
import io.odradek.broker.tls.TlsConnector;
import io.odradek.wire.runtime.Names;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Connects to another broker. Its host name is resolved on another thread; then each address, IPv4 or IPv6, is tried
 * until one accepts. Confined to the connection's event loop.
 */
final class PeerConnector {
    private final Names resolver;
    private final Bootstrap bootstrap;
    private final EventLoopShard shard;
    private final String host;
    private final int port;
    private final PeerConnection connection;
    private final @Nullable TlsConnector tls;
    private @Nullable InetAddress connectedAddress;
    private @Nullable List<InetAddress> resolvedAddresses;

    PeerConnector(
            Names resolver,
            Bootstrap bootstrap,
            EventLoopShard shard,
            String host,
            int port,
            PeerConnection connection,
            @Nullable TlsConnector tls) {
        this.tls = tls;
        this.resolver = resolver;
        this.bootstrap = bootstrap;
        this.shard = shard;
        this.host = host;
        this.port = port;
        this.connection = connection;
    }

    /** Always returns before any result is reported. */
    @SuppressWarnings("ReferenceEquality") // Compares the futures by identity.
    void start() {
        Optional<String> invalid = Names.flaw(host, port);
        if (invalid.isPresent()) {
            shard.execute(() -> connection.fail(invalid.get()));
            return;
        }
        Names.Answer lookup = resolver.find(host);
        var _ = lookup.soon()
                .whenComplete((addresses, problem) -> shard.execute(() -> {
                    if (problem == null) {
                        attempt(addresses, 0);
                    } else {
                        connection.fail(Names.why(problem));
                    }
                }));
        if (lookup.sure() != lookup.soon()) {
            var _ = lookup.sure()
                    .thenAccept(addresses -> shard.execute(() -> {
                        resolvedAddresses = addresses;
                        checkAddressIsCurrent();
                    }));
        }
    }

    /** The connection may have used a cached address that now belongs to a different broker. */
    private void checkAddressIsCurrent() {
        if (connectedAddress != null && resolvedAddresses != null && !resolvedAddresses.contains(connectedAddress)) {
            connection.fail("its host name now resolves to a different address");
        }
    }

    private void attempt(List<InetAddress> addresses, int index) {
        if (connection.isClosed()) {
            return;
        }
        InetAddress address = addresses.get(index);
        ChannelFuture attempt = bootstrap.connect(new InetSocketAddress(address, port));
        connection.onConnectAttempt(attempt.channel());
        attempt.addListener(done -> {
            if (done.isSuccess()) {
                connectedAddress = address;
                resolver.reached(host, address);
                ChannelPipeline pipeline = attempt.channel().pipeline();
                if (tls != null) {
                    pipeline.addLast(tls.connect(attempt.channel().alloc(), host, port));
                }
                pipeline.addLast(connection);
                checkAddressIsCurrent();
            } else if (index + 1 < addresses.size()) {
                attempt(addresses, index + 1);
            } else {
                connection.fail(String.valueOf(done.cause().getMessage()));
            }
        });
    }
}
