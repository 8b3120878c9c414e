package io.odradek.broker.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TlsCipherPolicyTest {
    private static final List<String> BOTH = List.of("TLSv1.2", "TLSv1.3");
    private static final String OF_1_3 = "TLS_AES_256_GCM_SHA384";
    private static final String OF_1_2 = "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";

    private static TlsCipherPolicy cipherPolicy(List<String> protocols, String... suites) throws TlsException {
        return TlsCipherPolicy.of(protocols, List.of(suites), JdkTlsPolicy.ofThisJvm());
    }

    /**
     * Returns the default policy of a JDK that also disables {@code entry}, and so lacks the matching protocols and
     * suites.
     */
    private static TlsCipherPolicy disabling(String entry) throws TlsException {
        JdkTlsPolicy stock = JdkTlsPolicy.ofThisJvm();
        UnaryOperator<List<String>> rest =
                names -> names.stream().filter(name -> !name.contains(entry)).toList();
        return TlsCipherPolicy.of(
                BOTH,
                List.of(),
                new JdkTlsPolicy(
                        rest.apply(stock.protocols()),
                        rest.apply(stock.supportedSuites()),
                        rest.apply(stock.defaultSuites()),
                        JdkTlsPolicy.entries(String.join(", ", stock.disabled()) + ",  " + entry)));
    }

    private static void assertOffer(List<String> protocols, List<String> suites, TlsCipherPolicy cipherPolicy) {
        assertEquals(protocols, cipherPolicy.protocols());
        assertEquals(suites, cipherPolicy.suites());
    }

    private static String errorMessage(List<String> protocols, String... suites) {
        return String.valueOf(assertThrows(TlsException.class, () -> cipherPolicy(protocols, suites))
                .getMessage());
    }

    @Test
    void olderProtocolVersionsAreIgnored() throws TlsException {
        assertEquals(
                List.of("TLSv1.2"), cipherPolicy(List.of("TLSv1", "tlsv1.2")).protocols());
        assertEquals(BOTH, cipherPolicy(List.of()).protocols());
        assertEquals("ssl.enabled.protocols has neither TLSv1.3 nor TLSv1.2", errorMessage(List.of("TLSv1.1")));
    }

    @Test
    void suitesKeepTheirOrderInAnyLetterCaseAndUnsafeOnesAreDropped() throws TlsException {
        assertOffer(
                BOTH,
                List.of(OF_1_2, OF_1_3),
                cipherPolicy(BOTH, "TLS_RSA_WITH_NULL_SHA256", OF_1_2, "tls_aes_256_gcm_sha384", OF_1_3));
    }

    @Test
    void versionsAndSuitesNarrowEachOther() throws TlsException {
        assertOffer(List.of("TLSv1.2"), List.of(OF_1_2), cipherPolicy(BOTH, OF_1_2));
        assertOffer(List.of("TLSv1.3"), List.of(OF_1_3), cipherPolicy(List.of("TLSv1.3"), OF_1_2, OF_1_3));
        assertEquals(
                "ssl.cipher.suites has none for TLSv1.3 of ssl.enabled.protocols",
                errorMessage(List.of("TLSv1.3"), OF_1_2));
    }

    /** Falling back to the defaults would allow what was meant to be forbidden. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ECDHE-RSA-AES256-GCM-SHA384",
                "TLS_AES_256_GCM_SHA384:TLS_AES_128_GCM_SHA256",
                "TLS_EMPTY_RENEGOTIATION_INFO_SCSV"
            })
    void listWithoutAValidSuiteIsRejected(String named) {
        String message = errorMessage(BOTH, named);
        assertTrue(message.startsWith("ssl.cipher.suites is '" + named + "', of which the JDK knows"), message);
    }

    @Test
    void boringSslIsUsedOnlyIfItAllowsExactlyTheSameSuites() throws TlsException {
        String[] all = {"TLS_AES_128_GCM_SHA256", OF_1_3, "TLS_CHACHA20_POLY1305_SHA256", OF_1_2};
        assertEquals(Set.of(all), Set.copyOf(cipherPolicy(BOTH).forBoringSsl(OF_1_2::equals)));
        assertEquals(List.of(all), cipherPolicy(BOTH, all).forBoringSsl(OF_1_2::equals));
        assertEquals(List.of(OF_1_2), cipherPolicy(BOTH, OF_1_2).forBoringSsl(OF_1_2::equals));
        assertEquals(List.of(), cipherPolicy(BOTH, all).forBoringSsl(_ -> false));
        assertEquals(List.of(), cipherPolicy(BOTH, OF_1_3, OF_1_2).forBoringSsl(_ -> true));
    }

    @Test
    void rsaKeyTransportIsNoDefaultEvenWhereTheJdkAllowsIt() throws TlsException {
        List<String> suites = List.of("TLS_RSA_WITH_AES_128_GCM_SHA256", OF_1_2);
        var permissive = new JdkTlsPolicy(BOTH, suites, suites, List.of());
        assertEquals(
                List.of(OF_1_2), TlsCipherPolicy.of(BOTH, List.of(), permissive).suites());
        assertEquals(suites, TlsCipherPolicy.of(BOTH, suites, permissive).suites());
    }

    @Test
    void disabledProtocolsAndSuitesAreWithheldFromBoringSsl() throws TlsException {
        assertEquals(List.of("TLSv1.3"), disabling("TLSv1.2").protocols());
        List<String> suites = disabling(OF_1_2).forBoringSsl(_ -> true);
        assertTrue(suites.contains(OF_1_3));
        assertFalse(suites.contains(OF_1_2));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OF_1_3,
                "x25519",
                "secp256r1",
                "RSA keySize < 2048",
                "EC keySize < 384",
                "SHA1",
                "rsa_pkcs1_sha256"
            })
    void theJdkTakesOverWhereBoringSslCannotHonourADisabledAlgorithm(String entry) throws TlsException {
        assertEquals(List.of(), disabling(entry).forBoringSsl(_ -> true));
    }

    @Test
    void sslProtocolLimitsOutgoingConnections() throws TlsException {
        assertEquals(List.of("TLSv1.2"), cipherPolicy(BOTH).outgoingProtocols("TLSv1.2"));
        assertEquals(BOTH, cipherPolicy(BOTH).outgoingProtocols("TLSv1.3"));
    }
}
