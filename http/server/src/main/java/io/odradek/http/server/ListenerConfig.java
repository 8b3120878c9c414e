package io.odradek.http.server;

import io.odradek.common.http.HttpListenerSettings.Tls;
import io.odradek.common.http.HttpResponseCounts;
import java.net.InetSocketAddress;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where and how a server listens.
 *
 * @param name the prefix of its threads' names
 * @param address a resolved address; port 0 picks a free one
 * @param hostNames the names, besides localhost and IP addresses, under which an unsecured server may be called
 * @param trustedOrigins the origins, such as {@code https://ui.example.com}, of web pages that may call the server
 *     through a reverse proxy. The server never sends CORS headers.
 */
public record ListenerConfig(
        String name,
        InetSocketAddress address,
        @Nullable Tls tls,
        HttpLimits limits,
        Set<String> hostNames,
        Set<String> trustedOrigins,
        HttpResponseCounts responses) {
    /** For a server whose responses nobody monitors. */
    public ListenerConfig(
            String name,
            InetSocketAddress address,
            @Nullable Tls tls,
            HttpLimits limits,
            Set<String> hostNames,
            Set<String> trustedOrigins) {
        this(name, address, tls, limits, hostNames, trustedOrigins, new HttpResponseCounts());
    }

    public ListenerConfig {
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("Failed to resolve the listener's host " + address.getHostString());
        }
        hostNames = Set.copyOf(hostNames);
        trustedOrigins = Set.copyOf(trustedOrigins);
    }
}
