package io.odradek.tools.roll;

/**
 * A node of the cluster, as a rolling restart sees it.
 *
 * @param port the client port of a broker, otherwise the controller port; 0 if the cluster reports no address
 */
record RollNode(int id, String host, int port, boolean broker, boolean voter) {

    /** As in {@code process.roles}. */
    String roles() {
        return broker && voter ? "broker,controller" : broker ? "broker" : "controller";
    }
}
