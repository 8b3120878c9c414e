package io.odradek.controller.image.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.odradek.controller.image.AccessImage.QuotaEntity;
import io.odradek.controller.image.quota.ClientQuotaLimits.ClientEntity;
import io.odradek.controller.image.quota.ClientQuotaLimits.QuotaLimit;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/** Tests quota precedence against the order in Apache Kafka's documentation. */
final class ClientQuotaLimitsTest {
    private PMap<QuotaEntity, PMap<String, Double>> quotas = HashTreePMap.empty();

    private void set(double value, Map<String, String> entity) {
        quotas = quotas.plus(new QuotaEntity(entity), HashTreePMap.singleton("producer_byte_rate", value));
    }

    private void check(double value, ClientEntity entity) {
        assertEquals(
                new QuotaLimit(value, entity),
                new ClientQuotaLimits(quotas).find(QuotaType.PRODUCED, "User:anna", "app"));
    }

    @Test
    void theMostSpecificQuotaWins() {
        assertNull(new ClientQuotaLimits(quotas).find(QuotaType.PRODUCED, "User:anna", "app"));
        set(8, Map.of("client-id", ""));
        check(8, new ClientEntity(null, "app"));
        set(7, Map.of("client-id", "app"));
        check(7, new ClientEntity(null, "app"));
        set(6, Map.of("user", ""));
        check(6, new ClientEntity("anna", null));
        set(5, Map.of("user", "", "client-id", ""));
        check(5, new ClientEntity("anna", "app"));
        set(4, Map.of("user", "", "client-id", "app"));
        check(4, new ClientEntity("anna", "app"));
        set(3, Map.of("user", "anna"));
        check(3, new ClientEntity("anna", null));
        set(2, Map.of("user", "anna", "client-id", ""));
        check(2, new ClientEntity("anna", "app"));
        set(1, Map.of("user", "anna", "client-id", "app"));
        check(1, new ClientEntity("anna", "app"));
        assertNull(new ClientQuotaLimits(quotas).find(QuotaType.CONSUMED, "User:anna", "app"));
    }
}
