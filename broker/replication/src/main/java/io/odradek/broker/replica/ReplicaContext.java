package io.odradek.broker.replica;

import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.UsageTracker;
import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.common.history.HistorySink;
import io.odradek.log.io.Disk;
import io.odradek.log.shard.Shard;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The storage, threads and transports that a broker's replicas depend on.
 *
 * @param control the event loop that owns node-wide state
 * @param io runs blocking disk I/O
 * @param events receives truncations and deletions of records
 * @param fatal receives a message for the operator when the process must exit immediately
 * @param tier null while tiered storage is off
 * @param usage learns which replicas are written
 */
public record ReplicaContext(
        Disk disk,
        PartitionShards shards,
        Shard control,
        LogDirThreads io,
        ControlTransport transport,
        PeerTransport peers,
        HistorySink events,
        Consumer<String> fatal,
        @Nullable TierServices tier,
        UsageTracker usage) {}
