package io.odradek.tools.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ApplicationResetTest {

    @ParameterizedTest
    @CsvSource({
        "wc-counts-changelog, true",
        "wc-KSTREAM-AGGREGATE-STATE-STORE-0000000003-repartition, true",
        "wc-KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-0000000007-topic, true",
        "wc-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000015-topic, true",
        "wc-orders-subscription-response-topic, true",
        "wc-orders-subscription-registration-topic, true",
        "wc-orders, false",
        "wc2-counts-changelog, false",
        "other-wc-counts-changelog, false",
        "wc-changelog-of-ours, false"
    })
    void internalTopicsAreRecognizedByName(String topic, boolean internal) {
        assertEquals(internal, ApplicationReset.isInternal("wc", topic));
    }
}
