package io.odradek.it.chaos.ground;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A running cluster and the tools to break it. Every break has its mend, which does no harm where
 * nothing is broken. Confined to the nemesis's thread.
 */
public interface ChaosEnvironment extends AutoCloseable {
    /** The node number of the clients' side in {@link #dropTraffic}. */
    int CLIENTS = 0;

    List<ChaosNode> nodes();

    Set<FaultCapability> capabilities();

    /** Why not every means is there; empty if all are. */
    List<String> limitations();

    /** Client properties with the cluster's address, and {@code more}. */
    Map<String, Object> client(Map<String, ?> more);

    /** What was started, in words. */
    String description();

    /** Cuts the node off from the other nodes; clients reach it still. */
    void isolate(int node);

    void rejoin(int node);

    /** {@code node} no longer hears what {@code from} sends. */
    void dropTraffic(int node, int from);

    void restoreTraffic(int node, int from);

    /** Leaves the node's disk a few bytes. */
    void fillDisk(int node);

    void freeDisk(int node);

    /** Writes and syncs of the node's disk wait. */
    void hangDisk(int node);

    /** Writes and syncs of the node's disk wait most of the time. */
    void slowDisk(int node);

    /** Ends {@link #hangDisk} and {@link #slowDisk}. */
    void unblockDisk(int node);

    /** The node, which is down, has a blank disk from now on, formatted as on its first day. */
    void replaceDisk(int node);

    /** Copies what the disk of the node, which is down, holds. */
    void backUpDisk(int node);

    /** The node, which is down, has what {@link #backUpDisk} copied last, and no more. */
    void restoreDisk(int node);

    /** The log directory of a node that is down; its next start sees what the caller changes there. Needs {@link FaultCapability#EXCHANGE}. */
    default Path editDisk(int node) {
        throw new UnsupportedOperationException("the disks of these nodes cannot be edited");
    }

    /** Drops, or passes again, what other nodes send to the node's Kafka port. Needs {@link FaultCapability#LINKS}. */
    default void blockKafkaPort(int node, boolean blocked) {
        throw new UnsupportedOperationException("the ports of these nodes cannot be blocked");
    }

    /** Keeps what nodes have on their disks for somebody to look at. */
    void preserve();

    @Override
    void close();
}
