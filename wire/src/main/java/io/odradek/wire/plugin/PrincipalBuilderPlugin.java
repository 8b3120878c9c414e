package io.odradek.wire.plugin;

import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** A {@code KafkaPrincipalBuilder}. It is called once per connection, PLAINTEXT ones too, and after each re-authentication. */
public interface PrincipalBuilderPlugin {
    /**
     * Completes exceptionally, with a {@link PluginException} whose message is for the log, if the connection must be closed.
     *
     * @param tls null on PLAINTEXT and SASL_PLAINTEXT listeners
     * @param sasl null on PLAINTEXT and SSL listeners
     */
    CompletableFuture<PluginPrincipal> build(InetAddress client, @Nullable SSLSession tls, @Nullable SaslIdentity sasl);
}
