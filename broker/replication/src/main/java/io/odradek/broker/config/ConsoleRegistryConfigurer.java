package io.odradek.broker.config;

import io.odradek.config.ConsoleRegistryKeys;
import io.odradek.config.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the web console's schema registry: that of {@code console.schema.registry.url}, else this node's own.
 *
 * @param own null if this node serves no registry
 */
public record ConsoleRegistryConfigurer(
        BrokerConfig config, @Nullable OwnListener own) {
    private static final String URL = "schema.registry.url";

    /** @param certificate supplies the one in use; null for plain HTTP */
    public record OwnListener(
            InetSocketAddress address, @Nullable Supplier<X509Certificate> certificate) {}

    /** The web console's options, which change when the certificate is rotated. Empty if there is no registry. */
    public Map<String, String> options() {
        if (!config.get(ConsoleRegistryKeys.URL).isEmpty()) {
            return Map.of(
                    URL,
                    config.get(ConsoleRegistryKeys.URL),
                    "schema.registry.forward.credentials",
                    String.valueOf(config.get(ConsoleRegistryKeys.FORWARD_CREDENTIALS)));
        }
        if (own == null) {
            return Map.of();
        }
        InetAddress bound = own.address.getAddress();
        InetAddress host = bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound;
        Map<String, String> options = new HashMap<>();
        String scheme = own.certificate == null ? "http://" : "https://";
        options.put(URL, scheme + new HostPort(host.getHostAddress(), own.address.getPort()));
        options.put("schema.registry.own", "true");
        if (own.certificate != null) {
            options.put("schema.registry.certificate", base64(own.certificate.get()));
        }
        return options;
    }

    private static String base64(X509Certificate certificate) {
        try {
            return Base64.getEncoder().encodeToString(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("Failed to encode the schema registry's certificate", e);
        }
    }
}
