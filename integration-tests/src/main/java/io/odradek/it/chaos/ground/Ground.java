package io.odradek.it.chaos.ground;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A running cluster and the tools to break it. Every break has its mend, which does no harm where
 * nothing is broken. Confined to the nemesis's thread.
 */
public interface Ground extends AutoCloseable {
    /** The node number of the clients' side in {@link #deafen}. */
    int CLIENTS = 0;

    List<Machine> machines();

    Set<Means> means();

    /** Why not every means is there; empty if all are. */
    List<String> lacking();

    /** Client properties with the cluster's address, and {@code more}. */
    Map<String, Object> client(Map<String, ?> more);

    /** What was started, in words. */
    String description();

    /** Cuts the node off from the other nodes; clients reach it still. */
    void isolate(int node);

    void rejoin(int node);

    /** {@code node} no longer hears what {@code from} sends. */
    void deafen(int node, int from);

    void undeafen(int node, int from);

    /** Leaves the node's disk a few bytes. */
    void fillDisk(int node);

    void freeDisk(int node);

    /** Writes and syncs of the node's disk wait. */
    void stickDisk(int node);

    /** Writes and syncs of the node's disk wait most of the time. */
    void slowDisk(int node);

    /** Ends {@link #stickDisk} and {@link #slowDisk}. */
    void smoothDisk(int node);

    /** The node, which is down, has a blank disk from now on, formatted as on its first day. */
    void exchangeDisk(int node);

    /** Copies what the disk of the node, which is down, holds. */
    void copyDisk(int node);

    /** The node, which is down, has what {@link #copyDisk} copied last, and no more. */
    void setBackDisk(int node);

    /** The log directory of a node that is down; its next start sees what the caller changes there. Needs {@link Means#EXCHANGE}. */
    default Path editDisk(int node) {
        throw new UnsupportedOperationException("the disks of these nodes cannot be edited");
    }

    /** Drops, or passes again, what other nodes send to the node's Kafka port. Needs {@link Means#LINKS}. */
    default void blockKafkaPort(int node, boolean blocked) {
        throw new UnsupportedOperationException("the ports of these nodes cannot be blocked");
    }

    /** Keeps what nodes have on their disks for somebody to look at. */
    void preserve();

    @Override
    void close();
}
