package io.odradek.broker.tls;

import io.odradek.controller.image.config.ConfigKey;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a handshake may agree on, by {@code ssl.enabled.protocols} and {@code ssl.cipher.suites}.
 *
 * @param protocols never none, and each has one of the suites
 * @param suites the preferred one first; none: the defaults of whoever encrypts
 */
record Offer(List<String> protocols, List<String> suites) {
    private static final Logger LOG = LoggerFactory.getLogger(Offer.class);

    private static final String TLS_1_3 = "TLSv1.3";
    private static final List<String> SAFE_PROTOCOLS = List.of("TLSv1.2", TLS_1_3);

    /** TLS 1.3 shares none with TLS 1.2. */
    private static final Set<String> SUITES_OF_TLS_1_3 =
            Set.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    /**
     * Passes over what is unsafe or unknown.
     *
     * @throws TlsException when nothing is left
     */
    static Offer of(List<String> protocols, List<String> suites) throws TlsException {
        List<String> safe = SAFE_PROTOCOLS.stream()
                .filter(version -> protocols.stream().anyMatch(version::equalsIgnoreCase))
                .toList();
        if (safe.isEmpty()) {
            throw new TlsException("ssl.enabled.protocols has neither TLSv1.3 nor TLSv1.2");
        }
        if (suites.isEmpty()) {
            return new Offer(safe, suites);
        }
        List<String> usable = known(suites).stream()
                .filter(suite -> safe.stream().anyMatch(version -> belongs(suite, version)))
                .toList();
        if (usable.isEmpty()) {
            throw new TlsException(
                    "ssl.cipher.suites has none for %s of ssl.enabled.protocols".formatted(safe.getFirst()));
        }
        return new Offer(
                safe.stream()
                        .filter(version -> usable.stream().anyMatch(suite -> belongs(suite, version)))
                        .toList(),
                usable);
    }

    private static boolean belongs(String suite, String version) {
        return SUITES_OF_TLS_1_3.contains(suite) == version.equals(TLS_1_3);
    }

    private static List<String> known(List<String> named) throws TlsException {
        List<String> supported = suitesOfTheJdk();
        List<String> known = named.stream()
                .map(Offer::standard)
                .filter(supported::contains)
                .distinct()
                .toList();
        String others = ConfigKey.shown(String.join(
                ",",
                named.stream().filter(suite -> !known.contains(standard(suite))).toList()));
        if (known.isEmpty()) {
            throw new TlsException(
                    "ssl.cipher.suites is '%s', of which the JDK knows and allows none; write names such as TLS_AES_256_GCM_SHA384, with commas between them"
                            .formatted(others));
        }
        if (!others.isEmpty()) {
            LOG.warn("'{}' of ssl.cipher.suites is passed over: the JDK does not know or allow it.", others);
        }
        return known;
    }

    private static String standard(String suite) {
        return suite.toUpperCase(Locale.ROOT);
    }

    /** Without those that {@code jdk.tls.disabledAlgorithms} forbids. */
    private static List<String> suitesOfTheJdk() throws TlsException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[0], new TrustManager[0], null);
            return Arrays.stream(context.getSupportedSSLParameters().getCipherSuites())
                    // A signal, which encrypts nothing.
                    .filter(suite -> !suite.endsWith("_SCSV"))
                    .toList();
        } catch (GeneralSecurityException e) {
            throw new TlsException("the JDK has no TLS: " + TlsException.reason(e), e);
        }
    }

    /**
     * Whether BoringSSL would agree on exactly these. It has fewer suites for TLS 1.2 than the JDK, and for TLS 1.3
     * always accepts all three.
     *
     * @param has whether it knows a suite of TLS 1.2
     */
    boolean fitsBoringSsl(Predicate<String> has) {
        return suites.isEmpty()
                || ((!protocols.contains(TLS_1_3) || suites.containsAll(SUITES_OF_TLS_1_3))
                        && suites.stream().allMatch(suite -> belongs(suite, TLS_1_3) || has.test(suite)));
    }
}
