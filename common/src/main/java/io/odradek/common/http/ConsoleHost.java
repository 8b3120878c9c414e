package io.odradek.common.http;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a node gives its web console, which it loads in another class loader.
 *
 * @param port bound, and in blocking mode
 * @param tls null for plain HTTP
 * @param options {@code node.id}, {@code oidc.*} and {@code schema.registry.*}; the node updates the registry's certificate in it
 * @param cluster asked for every request, because brokers may move or change their listeners while a controller runs
 */
public record ConsoleHost(
        ServerSocketChannel port,
        HttpListenerSettings.@Nullable Tls tls,
        LoginThrottle throttle,
        Map<String, String> options,
        Cluster cluster) {
    public interface Cluster {
        /** @throws IOException with the reason why the console cannot be used now */
        Listener listener() throws IOException;
    }

    /**
     * The Kafka listener that the console uses.
     *
     * @param client properties for Apache's client; they may contain secrets
     * @param signIn the SASL mechanisms with which users sign in; empty if they do not
     */
    public record Listener(Map<String, String> client, List<String> signIn) {}
}
