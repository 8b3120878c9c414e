package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.Address;
import io.odradek.tools.explain.facts.Reach;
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

/** Opens a TCP connection and closes it, which tells why a client would get no answer. */
final class Probes {

    private Probes() {}

    static Map<Address, Reach> of(Collection<Address> addresses, Duration patience) {
        Map<Address, Reach> found = Waiting.inParallel(addresses, patience.dividedBy(2), at -> () -> probe(at));
        addresses.forEach(address -> found.putIfAbsent(address, Reach.NO_ROUTE));
        return found;
    }

    /** Like a client, it tries every address of the name. */
    private static Reach probe(Address address) {
        Reach reach = Reach.NO_ROUTE;
        try {
            for (InetAddress host : InetAddress.getAllByName(address.host())) {
                try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                    socket.connect(new InetSocketAddress(host, address.port()));
                    return Reach.CONNECTS;
                } catch (IOException e) {
                    reach = e instanceof ConnectException ? Reach.REFUSED : reach;
                }
            }
            return reach;
        } catch (UnknownHostException e) {
            return Reach.UNKNOWN_HOST;
        }
    }
}
