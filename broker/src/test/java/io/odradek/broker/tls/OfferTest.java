package io.odradek.broker.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OfferTest {
    private static final List<String> BOTH = List.of("TLSv1.2", "TLSv1.3");
    private static final String OF_1_3 = "TLS_AES_256_GCM_SHA384";
    private static final String OF_1_2 = "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";

    private static String refusal(List<String> protocols, String... suites) {
        return String.valueOf(assertThrows(TlsException.class, () -> Offer.of(protocols, List.of(suites)))
                .getMessage());
    }

    @Test
    void olderVersionsArePassedOver() throws TlsException {
        assertEquals(new Offer(List.of("TLSv1.2"), List.of()), Offer.of(List.of("TLSv1", "tlsv1.2"), List.of()));
        assertEquals("ssl.enabled.protocols has neither TLSv1.3 nor TLSv1.2", refusal(List.of("TLSv1.1")));
    }

    @Test
    void suitesKeepTheirOrderInAnyLetterCaseWithoutTheUnsafe() throws TlsException {
        assertEquals(
                new Offer(BOTH, List.of(OF_1_2, OF_1_3)),
                Offer.of(BOTH, List.of("TLS_RSA_WITH_NULL_SHA256", OF_1_2, "tls_aes_256_gcm_sha384", OF_1_3)));
    }

    @Test
    void versionsAndSuitesNarrowEachOther() throws TlsException {
        assertEquals(new Offer(List.of("TLSv1.2"), List.of(OF_1_2)), Offer.of(BOTH, List.of(OF_1_2)));
        assertEquals(
                new Offer(List.of("TLSv1.3"), List.of(OF_1_3)), Offer.of(List.of("TLSv1.3"), List.of(OF_1_2, OF_1_3)));
        assertEquals(
                "ssl.cipher.suites has none for TLSv1.3 of ssl.enabled.protocols", refusal(List.of("TLSv1.3"), OF_1_2));
    }

    /** To go on with the defaults would allow what was meant to be forbidden. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ECDHE-RSA-AES256-GCM-SHA384",
                "TLS_AES_256_GCM_SHA384:TLS_AES_128_GCM_SHA256",
                "TLS_EMPTY_RENEGOTIATION_INFO_SCSV"
            })
    void namesOfWhichNoneIsASuiteAreRefused(String named) {
        String said = refusal(BOTH, named);
        assertTrue(said.startsWith("ssl.cipher.suites is '" + named + "', of which the JDK knows"), said);
    }

    @Test
    void boringSslIsTakenOnlyWhereItWouldAllowNoMoreAndNoLess() throws TlsException {
        var all = List.of("TLS_AES_128_GCM_SHA256", OF_1_3, "TLS_CHACHA20_POLY1305_SHA256", OF_1_2);
        assertTrue(Offer.of(BOTH, List.of()).fitsBoringSsl(_ -> false));
        assertTrue(Offer.of(BOTH, all).fitsBoringSsl(OF_1_2::equals));
        assertTrue(Offer.of(BOTH, List.of(OF_1_2)).fitsBoringSsl(OF_1_2::equals));
        assertFalse(Offer.of(BOTH, all).fitsBoringSsl(_ -> false));
        assertFalse(Offer.of(BOTH, List.of(OF_1_3, OF_1_2)).fitsBoringSsl(_ -> true));
    }
}
