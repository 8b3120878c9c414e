package io.odradek.it.chaos.environment;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A running cluster and the operations that inject faults into it. Every fault has a repair operation, which is
 * harmless if the fault is not active. Confined to the nemesis thread.
 */
public interface ChaosEnvironment extends AutoCloseable {
    /** The pseudo node id of the clients in {@link #dropTraffic}. */
    int CLIENTS = 0;

    /** The replication factor of the topics. */
    int REPLICAS = 3;

    List<ChaosNode> nodes();

    default List<ChaosNode> brokers() {
        return nodes().stream().filter(ChaosNode::isBroker).toList();
    }

    Set<FaultCapability> capabilities();

    /** Explains why some capabilities are missing; empty if none is. */
    List<String> limitations();

    /** Client properties with the cluster's bootstrap servers, plus {@code more}. */
    Map<String, Object> client(Map<String, ?> more);

    /** A description of the cluster. */
    String description();

    /** Isolates the node from the other nodes. Clients can still reach it. */
    void isolate(int node);

    void rejoin(int node);

    /** Makes {@code node} drop all packets from {@code from}. */
    void dropTraffic(int node, int from);

    void restoreTraffic(int node, int from);

    /** Fills the node's disk except for a few bytes. */
    void fillDisk(int node);

    void freeDisk(int node);

    /** Blocks all writes and fsyncs on the node's disk. */
    void hangDisk(int node);

    /** Blocks writes and fsyncs on the node's disk most of the time. */
    void slowDisk(int node);

    /** Ends {@link #hangDisk} and {@link #slowDisk}. */
    void unblockDisk(int node);

    /** Gives the stopped node a blank, freshly formatted disk. */
    void replaceDisk(int node);

    /** Takes a copy of the stopped node's disk. */
    void backUpDisk(int node);

    /** Restores the stopped node's disk to the last copy taken by {@link #backUpDisk}. */
    void restoreDisk(int node);

    /** The log directory of a node that is down; its next start sees what the caller changes there. Needs {@link FaultCapability#EXCHANGE}. */
    default Path editDisk(int node) {
        throw new UnsupportedOperationException("the disks of these nodes cannot be edited");
    }

    /** Drops, or passes again, what other nodes send to the node's Kafka port. Needs {@link FaultCapability#LINKS}. */
    default void blockKafkaPort(int node, boolean blocked) {
        throw new UnsupportedOperationException("the ports of these nodes cannot be blocked");
    }

    /** Keeps the nodes' data directories for later inspection. */
    void preserve();

    @Override
    void close();
}
