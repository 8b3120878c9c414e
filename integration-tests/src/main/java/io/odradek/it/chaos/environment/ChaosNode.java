package io.odradek.it.chaos.environment;

/** A node of a chaos run, which can be killed, stopped, frozen and restarted. */
public interface ChaosNode {
    int id();

    /** False for a dedicated controller. */
    default boolean isBroker() {
        return true;
    }

    /** Empty if the cluster has no racks. */
    default String rack() {
        return "";
    }

    /** Starts the node without waiting until it serves. */
    void start();

    /** kill -9; returns when the node has exited. */
    void kill();

    /** SIGTERM; does not wait. */
    void terminate();

    /** Waits for the node to exit. If that takes too long, kills it and returns false. */
    boolean awaitStopped(long withinMs);

    /** SIGSTOP. */
    void freeze();

    /** SIGCONT. */
    void thaw();

    boolean alive();

    /** The path of the file with the node's output. */
    String log();
}
