package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.VirtualTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@VirtualTime
final class ZoneSimulationTest {
    /** The third column has the brokers of each rack; the last the longest outage of writes, in ms. */
    @ParameterizedTest
    @CsvSource({
        "CONTROL_RESET,             false, 211, 0",
        "CONTROL_PROXY_RESTARTS,    true,  111, 0",
        "CONTROLLER_DISKS_STALL,    true,  111, 0",
        "ACTIVE_CONTROLLER_CUT_OFF, true,  333, 0",
        "ALL_CONTROLLERS_CUT_OFF,   false, 121, 0",
        "NEW_ADDRESS,               true,  112, 0",
        "SWAPPED_ADDRESSES,         true,  222, 8000",
        "ACTIVE_CONTROLLER_REJECTED, true, 222, 6000",
        "RACKS_CUT,                 false, 222, 6000",
        "RACKS_CUT,                 true,  220, 6000",
        "RACKS_CUT_ONE_WAY,         true,  121, 6000",
        "RACK_ISOLATED,             true,  211, 10000",
        "RACK_LOST,                 false, 320, 10000"
    })
    void theClusterServesWhileTheFaultLasts(ZoneFault fault, boolean dedicated, String sizes, long outageMsMax) {
        var layout =
                ZoneLayout.of(dedicated, sizes.chars().map(digit -> digit - '0').toArray());
        long outageMs = new ZoneSimulation(1, layout, ZoneRules.NONE, fault).run();
        assertTrue(outageMs <= outageMsMax, outageMs + " ms");
    }

    /** Without the fallback, the site that has the leaders is lost for good after the cut. */
    @ParameterizedTest
    @CsvSource({"RACKS_CUT, false", "RACKS_CUT, true", "RACK_LOST, true"})
    void twoSitesLoseNoRecordOrGoOnWithOne(ZoneFault fault, boolean fallback) {
        var rules = new ZoneRules(2, fallback, "ordered_racks:b,a");
        long outageMs = new ZoneSimulation(1, ZoneLayout.of(true, 2, 2, 0), rules, fault).run();
        assertTrue(outageMs <= 7_000, outageMs + " ms");
    }

    @Test
    void aSplitKeepsTheSiteThatHasAllItsBrokers() {
        var rules = new ZoneRules(2, true, "ordered_racks:b,a");
        long outageMs = new ZoneSimulation(2, ZoneLayout.of(true, 2, 2, 0), rules, ZoneFault.RACKS_CUT).run();
        assertTrue(outageMs <= 7_000, outageMs + " ms");
    }
}
