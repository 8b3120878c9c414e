package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.facts.Reachability;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;

/** Opens and closes a TCP connection, to find out why a client would get no response from an address. */
final class TcpProbe {

    private TcpProbe() {}

    static Map<NodeAddress, Reachability> of(Collection<NodeAddress> addresses, Duration timeout) {
        Map<NodeAddress, Reachability> found =
                DeadlineWaits.inParallel(addresses, timeout.dividedBy(2), at -> () -> probe(at));
        addresses.forEach(address -> found.putIfAbsent(address, Reachability.NO_ROUTE));
        return found;
    }

    /** Like a Kafka client, tries every IP address that the host name resolves to. */
    private static Reachability probe(NodeAddress address) {
        Reachability reach = Reachability.NO_ROUTE;
        try {
            for (InetAddress host : InetAddress.getAllByName(address.host())) {
                try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                    socket.connect(new InetSocketAddress(host, address.port()));
                    return Reachability.CONNECTS;
                } catch (IOException e) {
                    reach = e instanceof ConnectException ? Reachability.REFUSED : reach;
                }
            }
            return reach;
        } catch (UnknownHostException e) {
            return Reachability.UNKNOWN_HOST;
        }
    }
}
