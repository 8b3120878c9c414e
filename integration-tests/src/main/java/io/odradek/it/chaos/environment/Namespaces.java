package io.odradek.it.chaos.environment;

import io.odradek.it.cluster.Reaper;
import java.util.List;

/**
 * Gives every node its own network namespace. They are joined by a bridge in a separate namespace, so that the host's
 * packet filter does not apply. Clients stay on the host and reach the bridge through one more link. Traffic to a node
 * is dropped by that node's own packet filter.
 */
final class Namespaces implements AutoCloseable {
    static final String[] PROGRAMS = {"ip", "iptables", "nsenter"};

    /** The address range reserved for benchmarking (RFC 2544). The third byte distinguishes concurrent runs. */
    private final String subnet = "198.18." + ProcessHandle.current().pid() % 256;

    private final List<Integer> nodes;

    private Namespaces(List<Integer> nodes) {
        this.nodes = nodes;
    }

    /** Throws an {@link AssertionError} if the kernel does not allow creating the namespaces. */
    static Namespaces create(List<Integer> nodes) {
        var namespaces = new Namespaces(nodes);
        Reaper.runAtExit(namespaces.removal());
        try {
            namespaces.setUp();
            Shell.run("%s iptables -w -S INPUT".formatted(String.join(" ", namespaces.launcher(1))));
            return namespaces;
        } catch (AssertionError e) {
            namespaces.close();
            throw e;
        }
    }

    private void setUp() {
        var lines = new StringBuilder();
        String hub = hub();
        lines.append("ip netns add ").append(hub).append('\n');
        lines.append("ip -n %s link add br0 type bridge\n".formatted(hub));
        lines.append("ip -n %s link set br0 up\n".formatted(hub));
        lines.append("""
                ip link add %1$s type veth peer name clients netns %2$s
                ip -n %2$s link set clients master br0 up
                ip addr add %3$s/24 dev %1$s
                ip link set %1$s up
                """.formatted(hostInterface(), hub, address(ChaosEnvironment.CLIENTS)));
        for (int node : nodes) {
            lines.append("""
                    ip netns add %1$s
                    ip link add eth0 netns %1$s type veth peer name node%4$d netns %2$s
                    ip -n %2$s link set node%4$d master br0 up
                    ip -n %1$s link set lo up
                    ip -n %1$s addr add %3$s/24 dev eth0
                    ip -n %1$s link set eth0 up
                    """.formatted(name(node), hub, address(node), node));
        }
        Shell.run(lines.toString());
    }

    String address(int node) {
        return subnet + "." + (node == ChaosEnvironment.CLIENTS ? 254 : node);
    }

    /**
     * The command prefix that runs a program in the node's namespace. It execs the program, so the process id stays the
     * same.
     */
    List<String> launcher(int node) {
        return List.of("nsenter", "--net=/run/netns/" + name(node));
    }

    void dropTraffic(int node, int from) {
        Shell.run(filter(node, "-I", from));
    }

    void restoreTraffic(int node, int from) {
        Shell.run("while %s 2>/dev/null; do :; done".formatted(filter(node, "-D", from)));
    }

    /** Drops, or passes again, what the other nodes send to one port. */
    void blockPort(int node, int port, boolean blocked) {
        for (int from : nodes) {
            if (from != node) {
                Shell.run(filter(node, blocked ? "-I" : "-D", from) + " -p tcp --dport " + port);
            }
        }
    }

    private String filter(int node, String how, int from) {
        return "%s iptables -w %s INPUT -s %s -j DROP".formatted(String.join(" ", launcher(node)), how, address(from));
    }

    private static String hub() {
        return Leftovers.name("hub");
    }

    private static String name(int node) {
        return Leftovers.name("n" + node);
    }

    /** An interface name has at most 15 characters. */
    private static String hostInterface() {
        return "odc" + ProcessHandle.current().pid();
    }

    private String removal() {
        var line = new StringBuilder("ip netns del %s 2>/dev/null".formatted(hub()));
        for (int node : nodes) {
            line.append("; ip netns del %s 2>/dev/null".formatted(name(node)));
        }
        // The kernel deletes a veth link together with its peer, but only asynchronously.
        return line + "; ip link del " + hostInterface() + " 2>/dev/null; true";
    }

    @Override
    public void close() {
        Shell.run("set +e; " + removal());
    }
}
