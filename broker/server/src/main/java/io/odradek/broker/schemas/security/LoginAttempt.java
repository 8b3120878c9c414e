package io.odradek.broker.schemas.security;

import com.google.protobuf.ByteString;
import io.odradek.common.http.Credentials;
import io.odradek.common.http.Peer;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Everything that a request presents to identify its caller. */
record LoginAttempt(Credentials credentials, Peer peer) {
    InetAddress address() {
        return peer.address().getAddress();
    }

    /** The unverified name; empty without Basic credentials. */
    String claimedUser() {
        return credentials instanceof Credentials.Basic basic ? basic.user() : "";
    }

    /** The client certificate, which the TLS handshake has verified. */
    Optional<X509Certificate> certificate() {
        @Nullable SSLSession session = peer.tlsSession();
        try {
            return session != null && session.getPeerCertificates()[0] instanceof X509Certificate certificate
                    ? Optional.of(certificate)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /** Equal for two attempts only if they have the same credentials, certificate and address. */
    ByteString fingerprint(Fingerprints fingerprints) {
        return fingerprints.of(credentials, address(), certificate().orElse(null));
    }
}
