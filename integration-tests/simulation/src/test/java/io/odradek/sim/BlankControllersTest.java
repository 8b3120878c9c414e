package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.MetadataHistory;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.FileFault;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@VirtualTime
final class BlankControllersTest {
    private static final SimPartition AT = new SimPartition("t", 0);
    private static final Path HISTORY = Path.of("/data/logs/.metadata-history");

    private final ScriptedCluster cluster = new ScriptedCluster(1, Map.of(), BugHooks.NONE);

    @BeforeEach
    void writeAndStop() {
        cluster.createTopic("t", 1, 3, Map.of());
        cluster.produce(AT, 500);
        cluster.shutDown(ScriptedCluster.Shutdown.CLEAN_STOP);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void brokersWithDataRefuseABlankQuorumAndTheRecoveryStepsWork(boolean dataOfEarlierRelease) {
        List<SimHost> blank = cluster.hosts.subList(0, 2);
        for (SimHost host : blank) {
            if (dataOfEarlierRelease) {
                FileFault.DELETED.apply(host, HISTORY, host.disk(), cluster.random);
            }
            host.drives().replace(List.of(Drives.METADATA), cluster.random);
            host.start();
        }
        cluster.run(10_000);
        for (SimHost host : blank) {
            String refusal = Objects.requireNonNull(host.broker())
                    .unfenced()
                    .exceptionNow()
                    .toString();
            assertTrue(refusal.contains(MetadataHistory.RECOVERY), refusal);
            assertTrue(host.disk().files().contains(Path.of("/data/logs/t-0/00000000000000000000.log")));
            host.kill();
            host.drives().replace(List.of(Drives.METADATA), cluster.random);
        }

        for (SimHost host : cluster.hosts.reversed()) {
            host.start();
            cluster.run(3_000);
        }
        cluster.awaitInSync();
        cluster.verify(AT);
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETED", "FLIPPED_BIT"})
    void aDamagedHistoryFileStopsNoBroker(FileFault harm) {
        for (SimHost host : cluster.hosts) {
            assertTrue(host.disk().files().contains(HISTORY));
            harm.apply(host, HISTORY, host.disk(), cluster.random);
            host.start();
        }
        cluster.awaitInSync();
        cluster.verify(AT);
    }
}
