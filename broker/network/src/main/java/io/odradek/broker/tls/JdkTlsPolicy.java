package io.odradek.broker.tls;

import java.security.GeneralSecurityException;
import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/**
 * The protocols and cipher suites that the JDK's security properties allow, in particular
 * {@code jdk.tls.disabledAlgorithms}. BoringSSL does not read these properties.
 *
 * @param supportedSuites all suites that are not disabled
 * @param defaultSuites the suites that the JDK enables by default, in order of preference
 * @param disabled the entries of {@code jdk.tls.disabledAlgorithms}
 */
record JdkTlsPolicy(
        List<String> protocols, List<String> supportedSuites, List<String> defaultSuites, List<String> disabled) {
    /**
     * Entries that also hold under BoringSSL: they remove protocols or suites, or name something that it never negotiates.
     * {@link Sha1Guard} and {@link ClientSignatureScanner} take care of the entries for SHA-1 signatures.
     */
    private static final Pattern HOLDS_UNDER_BORINGSSL = Pattern.compile(
            String.join(
                    "|",
                    "(SSL|TLS|DTLS)v.*",
                    "(SSL|TLS)_\\S*",
                    "(RC2|RC4|DES|3DES|AES|CHACHA20|Hmac|MD2|MD5)\\S*",
                    "anon|NULL|ECDH|(DH|DHE|ECDH)_\\S*",
                    "(DH|DHE|DiffieHellman|DSA|DSS)( keySize.*)?",
                    "EC keySize ?< ?(1?\\d?\\d|2[0-4]\\d|25[0-6])",
                    "(rsa_pkcs1|ecdsa|dsa)_sha1 usage HandshakeSignature"),
            Pattern.CASE_INSENSITIVE);

    static JdkTlsPolicy ofThisJvm() throws TlsException {
        SSLEngine server;
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[0], new TrustManager[0], null);
            server = context.createSSLEngine();
        } catch (GeneralSecurityException e) {
            throw new TlsException("the JDK has no TLS: " + TlsException.reason(e), e);
        }
        server.setUseClientMode(false);
        return new JdkTlsPolicy(
                List.of(server.getEnabledProtocols()),
                withoutSignals(server.getSupportedCipherSuites()),
                withoutSignals(server.getEnabledCipherSuites()),
                entries(Objects.requireNonNullElse(Security.getProperty("jdk.tls.disabledAlgorithms"), "")));
    }

    static List<String> entries(String property) {
        return Arrays.stream(property.replace("\"", "").split(",", -1))
                .map(entry -> entry.strip().replaceAll("\\s+", " "))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    private static List<String> withoutSignals(String[] suites) {
        return Arrays.stream(suites).filter(suite -> !suite.endsWith("_SCSV")).toList();
    }

    boolean disablesSha1Signatures() {
        return disabled.stream()
                .anyMatch(entry -> entry.toLowerCase(Locale.ROOT).contains("_sha1 usage"));
    }

    /** False if an entry restricts key exchange groups, signatures or key sizes, or is unknown here. */
    boolean holdsUnderBoringSsl() {
        return disabled.stream().allMatch(HOLDS_UNDER_BORINGSSL.asMatchPredicate());
    }
}
