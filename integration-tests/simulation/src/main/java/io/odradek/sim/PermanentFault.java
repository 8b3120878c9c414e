package io.odradek.sim;

import io.odradek.log.io.FlakyDisk;
import io.odradek.sim.node.SimHost;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A fault of one node that is never repaired. */
enum PermanentFault {
    KILLED,
    POWERED_OFF,
    FROZEN,
    ISOLATED,
    HUNG_DISK,
    SLOW_DISK,
    FULL_DISK,
    /** Other brokers cannot reach its Kafka port; controllers and clients are unaffected. */
    UNREACHABLE_BY_FOLLOWERS,
    /** It cannot reach the Kafka ports of other brokers. */
    CANNOT_FETCH,
    /** Replication between it and one other broker fails in both directions. */
    ONE_LINK,
    /** All nodes lose power, and the others return. */
    LOST_IN_POWER_CUT,
    /** Its files cannot grow, although the file system has free space. */
    OVER_QUOTA,
    /** Its broker cannot open any more files. */
    OUT_OF_FILES;

    private static final int FREE_BYTES_MAX = 500_000;

    void inflict(ScriptedCluster cluster, SimHost victim) {
        List<SimHost> others =
                cluster.hosts.stream().filter(host -> host.id() != victim.id()).toList();
        switch (this) {
            case KILLED -> victim.kill();
            case POWERED_OFF -> victim.cutPower();
            case FROZEN -> victim.pause();
            case ISOLATED ->
                others.forEach(other -> {
                    cut(cluster, victim, other);
                    cut(cluster, other, victim);
                });
            case HUNG_DISK -> victim.delayIo(TimeUnit.HOURS.toNanos(1));
            case SLOW_DISK -> victim.delayIo(TimeUnit.SECONDS.toNanos(2));
            case FULL_DISK ->
                victim.disk().capacity(victim.disk().usedBytes() + cluster.random.nextInt(FREE_BYTES_MAX));
            case OVER_QUOTA -> victim.disk().quota(victim.disk().usedBytes());
            case OUT_OF_FILES -> victim.brokerDisk().fail(FlakyDisk.Errno.EMFILE, 0, Long.MAX_VALUE);
            case UNREACHABLE_BY_FOLLOWERS -> others.forEach(victim::blockKafkaPort);
            case CANNOT_FETCH -> others.forEach(other -> other.blockKafkaPort(victim));
            case ONE_LINK -> {
                victim.blockKafkaPort(others.getFirst());
                others.getFirst().blockKafkaPort(victim);
            }
            case LOST_IN_POWER_CUT -> {
                cluster.shutDown(ScriptedCluster.Shutdown.POWER_CUT);
                others.forEach(SimHost::start);
            }
        }
    }

    private static void cut(ScriptedCluster cluster, SimHost from, SimHost to) {
        cluster.world.raftNetwork().cut(from.id(), to.id());
        cluster.world.streams().cut(from.id(), to.id());
    }
}
