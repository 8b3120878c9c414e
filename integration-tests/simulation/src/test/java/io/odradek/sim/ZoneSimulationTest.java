package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.sim.ScriptedCluster.Shutdown;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** The reason why simulated clients may go on to the next broker for metadata: any that answers knows the new leaders. */
    @Test
    void everyRemainingBrokerNamesTheLeadersThatReplaceALostRack() {
        var layout = ZoneLayout.of(false, 4, 1, 2);
        var cluster = new ScriptedCluster(1, Map.of(), BugHooks.NONE, layout, 1);
        cluster.createTopic("t", layout.brokers().size(), 3, Map.of());
        new ZoneFaultInjector(cluster.world, layout, cluster.hosts).hostsIn("a").forEach(SimHost::cutPower);
        cluster.run(10_000);

        Set<Integer> remaining = Set.copyOf(layout.brokers().stream()
                .filter(id -> !layout.rackOf(id).equals("a"))
                .toList());
        var request = MetadataRequest.builder().topics(null).build();
        for (int broker : remaining) {
            List<MetadataResponse> responses = new ArrayList<>();
            cluster.client().call(broker, request, 12, response -> responses.add((MetadataResponse) response), _ -> {});
            cluster.await("broker " + broker + " responds", 100, () -> !responses.isEmpty());
            assertEquals(
                    remaining,
                    responses.getFirst().topics().getFirst().partitions().stream()
                            .map(MetadataResponse.MetadataResponsePartition::leaderId)
                            .collect(Collectors.toSet()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c"})
    void twoRacksServeEveryRecordAfterAPowerCutThatTheThirdDoesNotSurvive(String lost) {
        var layout = ZoneLayout.of(false, 2, 2, 1);
        var cluster = new ScriptedCluster(1, new ZoneRules(2, false, "racks:a").properties(), BugHooks.NONE, layout, 1);
        var at = new SimPartition("t", 0);
        cluster.createTopic(at.topic(), 1, 5, Map.of());
        cluster.produce(at, 500);
        cluster.shutDown(Shutdown.POWER_CUT);
        cluster.hosts.stream()
                .filter(host -> !layout.rackOf(host.id()).equals(lost))
                .forEach(SimHost::start);
        cluster.produce(at, 0);
        cluster.verify(at);
        assertEquals(0, cluster.partition(at).uncleanLeaderEpoch());
    }

    @Test
    void aSplitKeepsTheSiteThatHasAllItsBrokers() {
        var rules = new ZoneRules(2, true, "ordered_racks:b,a");
        long outageMs = new ZoneSimulation(2, ZoneLayout.of(true, 2, 2, 0), rules, ZoneFault.RACKS_CUT).run();
        assertTrue(outageMs <= 7_000, outageMs + " ms");
    }
}
