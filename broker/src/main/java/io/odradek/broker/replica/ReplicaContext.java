package io.odradek.broker.replica;

import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.net.PeerTransport;
import io.odradek.log.io.Disk;
import io.odradek.log.shard.Shard;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * What the replicas of a broker stand on.
 *
 * @param control owns what is the node's alone
 * @param io for work that waits for a disk
 * @param fatal told, in a sentence for the operator, why this process must end at once
 */
public record ReplicaContext(
        Disk disk,
        PartitionShards shards,
        Shard control,
        Executor io,
        ControlTransport transport,
        PeerTransport peers,
        Consumer<String> fatal) {}
