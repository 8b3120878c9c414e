package io.odradek.broker.health;

import io.odradek.broker.net.peer.InterBrokerRequestSender;
import io.odradek.log.shard.Shard;
import io.odradek.wire.message.ApiVersionsRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks with ApiVersions requests whether other brokers respond on their inter-broker listener. Holds no connections
 * while no broker is suspected. Confined to the control event loop.
 */
public final class PeerProbe {
    private static final long TIMEOUT_NANOS = 1_000_000_000;

    /** The first whose header has the broker token, which exempts it from quotas. */
    private static final short VERSION = 3;

    private static final ApiVersionsRequest REQUEST = ApiVersionsRequest.builder()
            .clientSoftwareName("odradek-broker")
            .clientSoftwareVersion("unknown")
            .build();

    private final Shard control;
    private final InterBrokerRequestSender calls;
    private final Map<Integer, Long> unansweredSince = new TreeMap<>();

    public PeerProbe(Shard control, InterBrokerRequestSender calls) {
        this.control = control;
        this.calls = calls;
    }

    /** Sends one request to each of {@code brokers} and stops tracking all others. */
    void probe(List<Integer> brokers) {
        unansweredSince.keySet().retainAll(brokers);
        calls.closeAllBut(brokers);
        for (int id : brokers) {
            unansweredSince.putIfAbsent(id, control.nanoTime());
            calls.call(id, REQUEST, VERSION, response -> {
                if (response != null) {
                    unansweredSince.remove(id);
                }
            });
        }
    }

    List<Integer> unreachable() {
        return unansweredSince.entrySet().stream()
                .filter(since -> control.nanoTime() - since.getValue() >= TIMEOUT_NANOS)
                .map(Map.Entry::getKey)
                .toList();
    }
}
