package io.odradek.broker.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.image.quota.ClientQuotaLimits;
import io.odradek.controller.image.quota.QuotaType;
import org.junit.jupiter.api.Test;

final class ThrottleTimesTest {

    @Test
    void anEntityThatStaysThrottledKeepsItsTotalAmongTooManyOthers() {
        var times = new ThrottleTimes();
        for (int i = 0; i < 10_000; i++) {
            times.add(QuotaType.PRODUCED, new ClientQuotaLimits.ClientEntity("steady", null), 1);
            times.add(QuotaType.PRODUCED, new ClientQuotaLimits.ClientEntity("user" + i, null), 1);
        }
        assertEquals(1_000, times.nanos().size());
        assertEquals(10_000L, times.nanos().get(new ThrottleTimes.ThrottledEntity(QuotaType.PRODUCED, "steady", "")));
    }
}
