package io.odradek.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** The configs of a node under faults, whatever the workload is. */
final class SwarmSettings {
    private SwarmSettings() {}

    /** @param id the node's position in its cluster, from 1 */
    static Map<String, String> of(long seed, ClusterSwarm swarm, int id, RandomGenerator random) {
        Map<String, String> properties = new HashMap<>();
        properties.put("log.flush.policy", swarm.syncFlush() ? "sync" : "page-cache");
        // Small enough to wrap around many times. One host in eight has no journal.
        properties.put("log.journal.bytes", String.valueOf(random.nextInt(8) == 0 ? 0 : 64 << 10));
        if (seed % 3 != 0) {
            // From 2 KiB, at which appends often wait for recovery marks, to 256 KiB.
            properties.put("log.recovery.max.bytes", String.valueOf(2048 << Math.floorMod(seed / 3 + id, 8)));
        }
        if (id == FaultyDiskInjector.HOST && FaultyDiskInjector.existsIn(seed, swarm)) {
            properties.put("log.scrub.interval.ms", String.valueOf(FaultyDiskInjector.SCRUB_MS));
        }
        properties.put("log.roll.ms", String.valueOf(swarm.load().rollMs()));
        properties.put("min.insync.replicas", String.valueOf(swarm.load().minInSync()));
        properties.put("metadata.log.max.record.bytes.between.snapshots", String.valueOf(swarm.snapshotBytes()));
        properties.put("metadata.log.segment.bytes", String.valueOf(Math.max(1024, swarm.snapshotBytes() / 4)));
        properties.put("broker.session.timeout.ms", "3000");
        // Few enough that three runs in five fence a broker in several steps.
        properties.put(
                "broker.fencing.batch.partitions",
                List.of("1000", "1", "3", "1000", "1").get(Math.floorMod(seed, 5)));
        properties.put("broker.heartbeat.interval.ms", "500");
        properties.put("replica.lag.time.max.ms", "3000");
        // Few enough to force fetch session evictions.
        properties.put("max.incremental.fetch.session.cache.slots", "40");
        properties.put("offsets.topic.num.partitions", "2");
        properties.put(
                "offsets.topic.replication.factor", String.valueOf(swarm.load().replicas()));
        properties.put("transaction.state.log.num.partitions", "2");
        properties.put(
                "transaction.state.log.replication.factor",
                String.valueOf(swarm.load().replicas()));
        properties.put(
                "transaction.state.log.min.isr", String.valueOf(swarm.load().minInSync()));
        properties.put("group.initial.rebalance.delay.ms", "300");
        for (String timeout : List.of("", "min.")) {
            properties.put("group.consumer." + timeout + "session.timeout.ms", "6000");
            properties.put("group.consumer." + timeout + "heartbeat.interval.ms", "800");
        }
        return properties;
    }
}
