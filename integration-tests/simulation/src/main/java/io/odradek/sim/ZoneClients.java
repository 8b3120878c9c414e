package io.odradek.sim;

import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.LogReader;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The clients of one place: a producer, and a consumer of each partition. They note when they last had to wait. */
final class ZoneClients implements ClientHistory {
    private static final long MS = 1_000_000;

    /** More than this between two acknowledgements or reads of a partition is an outage. */
    private static final long GAP_MS_MAX = 1_500;

    private final ScriptedCluster cluster;
    private final IdempotentProducer producer;
    private final Progress writes;
    private final Progress reads;

    private final class Progress {
        private final Map<SimPartition, Long> lastMs = new HashMap<>();
        private long outageEndMs;

        Progress(List<SimPartition> partitions) {
            partitions.forEach(at -> lastMs.put(at, cluster.nowMs()));
        }

        void note(SimPartition at) {
            long nowMs = cluster.nowMs();
            if (nowMs - lastMs.getOrDefault(at, nowMs) > GAP_MS_MAX) {
                outageEndMs = nowMs;
            }
            lastMs.put(at, nowMs);
        }

        long outageEndMs() {
            long nowMs = cluster.nowMs();
            return lastMs.values().stream().anyMatch(ms -> nowMs - ms > GAP_MS_MAX) ? nowMs : outageEndMs;
        }
    }

    /** @param rack empty for clients outside the racks, which no cut affects */
    ZoneClients(ScriptedCluster cluster, ZoneFaultInjector faults, String rack, List<SimPartition> partitions) {
        this.cluster = cluster;
        this.writes = new Progress(partitions);
        this.reads = new Progress(partitions);
        this.producer = new IdempotentProducer(client(faults, rack), this, partitions, 5, 400 * MS, 1_000);
        producer.begin();
        for (SimPartition at : partitions) {
            new LogReader(client(faults, rack), this, at).inRack(rack).begin();
        }
    }

    private SimClient client(ZoneFaultInjector faults, String rack) {
        SimClient client = cluster.client();
        client.tryAllBrokers();
        faults.placeClient(client.host(), rack);
        return client;
    }

    IdempotentProducer producer() {
        return producer;
    }

    /** When the last outage of writes ended: 0 if there was none, and now if it lasts. */
    long writeOutageEndMs() {
        return writes.outageEndMs();
    }

    /** The same for writes and reads. */
    long outageEndMs() {
        return Math.max(writes.outageEndMs(), reads.outageEndMs());
    }

    @Override
    public void acknowledged(SimPartition at, RecordId first, int count, long offset) {
        writes.note(at);
        cluster.history.acknowledged(at, first, count, offset);
    }

    @Override
    public void read(SimPartition at, long offset, RecordId record) {
        reads.note(at);
        cluster.history.read(at, offset, record);
    }

    @Override
    public void unexpected(String client, String what) {
        cluster.history.unexpected(client, what);
    }

    @Override
    public String toString() {
        return "last writes %s, last reads %s; %s".formatted(writes.lastMs, reads.lastMs, producer.pending());
    }
}
