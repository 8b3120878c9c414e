package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.controller.ControllerCore;
import io.odradek.log.io.SimDisk;
import io.odradek.sim.DamageCase.Target;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.FileFault;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@VirtualTime
final class DamagedMetadataLogTest {
    private static final SimPartition AT = new SimPartition("t", 0);

    /** The topic exists on two controllers. If the damaged one voted by what it has left, the third would be elected without it. */
    @ParameterizedTest
    @EnumSource
    void aDamagedControllerAndAStaleOneWaitForTheIntactOne(FileFault harm) {
        var cluster = new ScriptedCluster(1, Map.of(), BugHooks.NONE);
        SimHost damaged = cluster.hosts.get(0);
        SimHost intact = cluster.hosts.get(1);
        SimHost stale = cluster.hosts.get(2);
        SimDisk older = damaged.disk().copy(cluster.random.split());
        stale.kill();
        cluster.run(5_000);
        new TopicAdmin(cluster.client(), cluster.history).create(AT.topic(), 1, 2, () -> {});
        cluster.run(1_000);
        cluster.produce(AT, 500);
        cluster.shutDown(ScriptedCluster.Shutdown.POWER_CUT);
        harm.apply(
                damaged, Target.LAST_METADATA_SEGMENT.find(damaged.disk(), AT).orElseThrow(), older, cluster.random);

        // The second start finds no evidence in the log's files.
        for (int starts = 0; starts < 2; starts++) {
            cluster.shutDown(ScriptedCluster.Shutdown.POWER_CUT);
            damaged.start();
            stale.start();
            cluster.run(10_000);
            assertFalse(isActive(damaged) || isActive(stale));
        }
        intact.start();
        cluster.awaitInSync();
        cluster.verify(AT);

        // The repaired controller counts again.
        intact.kill();
        cluster.await("a controller is elected", 10_000, () -> isActive(damaged) || isActive(stale));
    }

    private static boolean isActive(SimHost host) {
        ControllerCore controller = host.controller();
        return controller != null && controller.active();
    }
}
