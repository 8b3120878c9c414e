package io.odradek.broker.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.odradek.broker.tls.ListenerTls;
import io.odradek.wire.runtime.Names;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reaches another broker: its name is looked up elsewhere, then each of its addresses is tried,
 * whatever their IP version, until one answers. Confined to the loop of the connection.
 */
final class PeerConnector {
    private final Names resolver;
    private final Bootstrap bootstrap;
    private final EventLoopShard shard;
    private final String host;
    private final int port;
    private final PeerConnection connection;
    private final @Nullable ListenerTls tls;
    private @Nullable InetAddress connectedAddress;
    private @Nullable List<InetAddress> resolvedAddresses;

    PeerConnector(
            Names resolver,
            Bootstrap bootstrap,
            EventLoopShard shard,
            String host,
            int port,
            PeerConnection connection,
            @Nullable ListenerTls tls) {
        this.tls = tls;
        this.resolver = resolver;
        this.bootstrap = bootstrap.handler(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {}
        });
        this.shard = shard;
        this.host = host;
        this.port = port;
        this.connection = connection;
    }

    /** Returns before anything can have become of it. */
    @SuppressWarnings("ReferenceEquality") // Asks whether both are the same future.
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

    /** Who answered where the name led before may be another broker by now. */
    private void checkAddressIsCurrent() {
        if (connectedAddress != null && resolvedAddresses != null && !resolvedAddresses.contains(connectedAddress)) {
            connection.fail("its name leads elsewhere now");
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
