package io.odradek.wire.plugin;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The client side of a SASL mechanism with a plug-in's login module or callback handlers. Its futures fail with a {@link
 * PluginException}. Thread-safe.
 */
public interface SaslClientPlugin extends AutoCloseable {
    /** Runs the login module, which obtains new credentials. */
    CompletableFuture<Credentials> logIn();

    interface Credentials {
        /** In epoch milliseconds; {@link Long#MAX_VALUE} if they do not expire, or the plug-in renews them itself. */
        long expiresAtMs();

        /** Starts one authentication at the server with this host name. Does not block. */
        Exchange begin(String host);
    }

    /** One authentication. The next step may begin only after the previous one has completed. */
    interface Exchange {
        CompletableFuture<byte[]> first();

        /** The response to the server's message; empty once the authentication is complete. */
        CompletableFuture<Optional<byte[]>> next(byte[] challenge);
    }

    /** Does not block. */
    @Override
    void close();
}
