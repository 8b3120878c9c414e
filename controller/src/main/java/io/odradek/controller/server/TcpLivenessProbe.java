package io.odradek.controller.server;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.runtime.LivenessProbe;
import io.odradek.wire.runtime.Names;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Probes a broker by opening TCP connections to its advertised listeners. The broker counts as dead only if all of them
 * refuse, because an address meant for external clients may be unreachable from here or lead to another host.
 * Thread-safe.
 */
public final class TcpLivenessProbe implements LivenessProbe {
    private static final int TIMEOUT_MS = 250;

    private final Executor blocking;

    /**
     * @param blocking runs one blocking task per probe
     */
    public TcpLivenessProbe(Executor blocking) {
        this.blocking = blocking;
    }

    @Override
    public void probe(BrokerImage broker, Consumer<Verdict> callback) {
        blocking.execute(() -> callback.accept(probe(broker)));
    }

    private static Verdict probe(BrokerImage broker) {
        Verdict verdict = Verdict.REFUSED;
        for (BrokerImage.Endpoint endpoint : broker.endpoints()) {
            Verdict result = tryConnect(endpoint.host(), endpoint.port());
            if (result == Verdict.ACCEPTED) {
                return result;
            }
            if (result == Verdict.UNKNOWN) {
                verdict = Verdict.UNKNOWN;
            }
        }
        return verdict;
    }

    /** Tries every address of the host; REFUSED only if all of them refuse. */
    private static Verdict tryConnect(String host, int port) {
        if (Names.flaw(host, port).isPresent()) {
            return Verdict.UNKNOWN;
        }
        List<InetAddress> addresses;
        try {
            addresses = Names.SHARED.find(host).soon().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return Verdict.UNKNOWN;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Verdict.UNKNOWN;
        }
        Verdict verdict = Verdict.REFUSED;
        for (InetAddress address : addresses) {
            Verdict result = tryConnect(address, port);
            if (result == Verdict.ACCEPTED) {
                return result;
            }
            if (result == Verdict.UNKNOWN) {
                verdict = result;
            }
        }
        return verdict;
    }

    private static Verdict tryConnect(InetAddress address, int port) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address, port), TIMEOUT_MS);
            return Verdict.ACCEPTED;
        } catch (ConnectException e) {
            // Matched by type, because the message depends on the locale; timeouts and missing routes have other types.
            return Verdict.REFUSED;
        } catch (IOException e) {
            return Verdict.UNKNOWN;
        }
    }
}
