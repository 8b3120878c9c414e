package io.odradek.controller.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.runtime.LivenessProbe.Verdict;
import io.odradek.wire.runtime.ControlTarget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that nodes connect to each other directly, regardless of the JVM's proxy settings. */
final class NoProxyTest {
    private final @Nullable ProxySelector before = ProxySelector.getDefault();

    @AfterEach
    void restore() {
        ProxySelector.setDefault(before);
    }

    private static ServerSocket listen() throws IOException {
        ServerSocket socket = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"));
        socket.setSoTimeout(10_000);
        return socket;
    }

    /** Sets a JVM-wide proxy, as -Dhttps.proxyHost, -DsocksProxyHost or an agent would. */
    private static void proxy(Proxy.Type type, ServerSocket proxy) {
        SocketAddress at = proxy.getLocalSocketAddress();
        ProxySelector.setDefault(new ProxySelector() {
            @Override
            public List<Proxy> select(URI uri) {
                return List.of(new Proxy(type, at));
            }

            @Override
            public void connectFailed(URI uri, SocketAddress address, IOException e) {}
        });
    }

    @Test
    void controlChannelsBypassHttpProxies() throws Exception {
        try (ServerSocket proxy = listen();
                ServerSocket node = listen()) {
            proxy(Proxy.Type.HTTP, proxy);
            ManagedChannel channel = ControlTarget.channel(
                            "127.0.0.1", node.getLocalPort(), NettyChannelBuilder::forTarget)
                    .usePlaintext()
                    .build();
            try {
                var _ = channel.getState(true);
                try (Socket reached = node.accept()) {
                    assertNotNull(reached.getRemoteSocketAddress());
                }
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @Test
    void livenessProbesBypassSocksProxies() throws Exception {
        try (ServerSocket proxy = listen();
                ServerSocket node = listen()) {
            proxy(Proxy.Type.SOCKS, proxy);
            BrokerImage broker = new BrokerImage(
                    1,
                    1,
                    new UUID(0, 1),
                    List.of(new BrokerImage.Endpoint("PLAINTEXT", "127.0.0.1", node.getLocalPort(), "PLAINTEXT")),
                    "",
                    false,
                    false,
                    List.of());
            List<Verdict> verdicts = new ArrayList<>();
            new TcpLivenessProbe(Runnable::run).probe(broker, verdicts::add);
            assertEquals(List.of(Verdict.ACCEPTED), verdicts);
        }
    }
}
