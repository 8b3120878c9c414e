package io.odradek.broker.schemas.security;

import io.odradek.broker.sasl.KerberosMechanism;
import io.odradek.broker.sasl.LoginSettings;
import io.odradek.broker.sasl.SaslMechanism;
import io.odradek.broker.tls.ListenerTls;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How one of the broker's listeners authenticates its clients.
 *
 * @param protocol such as {@code SASL_SSL}
 * @param address its advertised {@code host:port}; empty if it is not advertised
 * @param tls null without TLS
 */
public record KafkaListener(
        String name,
        String protocol,
        String address,
        LoginSettings logins,
        @Nullable ListenerTls tls) {

    boolean usesSasl() {
        return !logins.mechanisms().isEmpty();
    }

    Optional<SaslMechanism> mechanism(String mechanism) {
        return logins.mechanisms().stream()
                .filter(each -> each.name().equals(mechanism))
                .findFirst();
    }

    /** Its mechanisms whose credentials an {@code Authorization} header can carry. */
    List<String> httpMechanisms() {
        return logins.mechanisms().stream()
                .map(SaslMechanism::name)
                .filter(mechanism -> !mechanism.equals(KerberosMechanism.NAME))
                .toList();
    }

    boolean requestsCertificates() {
        return tls != null && tls.requestsClientAuth();
    }

    /** Whether an HTTP caller needs a certificate: as its only credential, or beside a SASL one. */
    boolean requiresCertificate() {
        return tls != null && (usesSasl() ? tls.requiresClientAuth() : tls.requestsClientAuth());
    }

    boolean authenticates() {
        return usesSasl() || requestsCertificates() || logins.principalBuilder() != null;
    }
}
