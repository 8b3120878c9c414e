package io.odradek.tools.roll;

/**
 * A node of the cluster.
 *
 * @param port a broker's for clients, else a controller's; 0 where the cluster tells no address
 */
record RollNode(int id, String host, int port, boolean broker, boolean voter) {

    /** As in {@code process.roles}. */
    String roles() {
        return broker && voter ? "broker,controller" : broker ? "broker" : "controller";
    }
}
