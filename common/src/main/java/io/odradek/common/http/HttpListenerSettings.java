package io.odradek.common.http;

import java.net.InetSocketAddress;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Where an HTTP listener binds, and how it is secured.
 *
 * @param address a resolved address; port 0 picks a free one
 * @param tls null for plain HTTP
 * @param hostNames the names, besides localhost and IP addresses, under which an unsecured listener may be called
 * @param trustedOrigins the origins of web pages that may call the listener
 */
public record HttpListenerSettings(
        InetSocketAddress address,
        @Nullable Tls tls,
        Set<String> hostNames,
        Set<String> trustedOrigins,
        Authenticator authenticator,
        AccessControl accessControl,
        HttpResponseCounts responses) {
    /** @param context called for every connection, so that a rotated certificate takes effect; it must not block */
    public record Tls(Supplier<SSLContext> context, SSLParameters parameters) {
        public SSLEngine newEngine() {
            SSLEngine engine = context.get().createSSLEngine();
            engine.setUseClientMode(false);
            engine.setSSLParameters(parameters);
            return engine;
        }
    }
}
