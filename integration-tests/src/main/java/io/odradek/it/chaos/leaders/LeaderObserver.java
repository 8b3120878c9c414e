package io.odradek.it.chaos.leaders;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Sends Metadata requests for one topic to every bootstrap broker, and so sees the leaders that any client may see. It
 * uses the NetworkClient because the admin client hides leader epochs, without which a stale response looks like a
 * leader change. Thread-safe.
 */
public final class LeaderObserver implements AutoCloseable {
    private static final String CLIENT_ID = "leader-observer";
    private static final long INTERVAL_MS = 200;
    private static final long POLL_MS = 50;
    private static final int REQUEST_TIMEOUT_MS = 2_000;

    /** The first Metadata response with this leader in this epoch; the leader is -1 if there was none. */
    record Sighting(int partition, int epoch, int leader, long timeMs) {}

    private final Map<List<Integer>, Sighting> sightings = new ConcurrentHashMap<>();
    private final Thread thread;
    private volatile boolean stopping;

    public LeaderObserver(Map<String, Object> clientConfigs, String topic) {
        var config = new AdminClientConfig(clientConfigs);
        thread = Thread.ofPlatform().daemon(true).name(CLIENT_ID).start(() -> run(config, topic));
    }

    private void run(AdminClientConfig config, String topic) {
        List<String> addresses = config.getList(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG);
        List<Node> brokers = new ArrayList<>();
        addresses.forEach(
                address -> brokers.add(new Node(-1 - brokers.size(), Utils.getHost(address), Utils.getPort(address))));
        var request = new MetadataRequest.Builder(List.of(topic), false);
        try (var metrics = new Metrics();
                NetworkClient client = client(config, addresses, metrics)) {
            long nextMs = 0;
            while (!stopping) {
                long nowMs = Time.SYSTEM.milliseconds();
                if (nowMs >= nextMs) {
                    nextMs = nowMs + INTERVAL_MS;
                    brokers.stream()
                            .filter(broker -> client.ready(broker, nowMs))
                            .forEach(broker -> client.send(
                                    client.newClientRequest(broker.idString(), request, nowMs, true), nowMs));
                }
                client.poll(POLL_MS, nowMs).forEach(this::record);
            }
        }
    }

    private static NetworkClient client(AdminClientConfig config, List<String> addresses, Metrics metrics) {
        return ClientUtils.createNetworkClient(
                config,
                addresses,
                CLIENT_ID,
                metrics,
                CLIENT_ID,
                new LogContext(),
                new ApiVersions(),
                Time.SYSTEM,
                1,
                REQUEST_TIMEOUT_MS,
                null,
                new ManualMetadataUpdater(List.of()),
                new DefaultHostResolver(),
                null,
                null);
    }

    private void record(ClientResponse response) {
        if (response.hasResponse() && response.responseBody() instanceof MetadataResponse metadata) {
            metadata.data().topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(partition -> partition.leaderEpoch() >= 0)
                    .forEach(partition -> sightings.putIfAbsent(
                            List.of(partition.partitionIndex(), partition.leaderEpoch(), partition.leaderId()),
                            new Sighting(
                                    partition.partitionIndex(),
                                    partition.leaderEpoch(),
                                    partition.leaderId(),
                                    System.currentTimeMillis())));
        }
    }

    List<Sighting> sightings() {
        return List.copyOf(sightings.values());
    }

    @Override
    public void close() {
        stopping = true;
        try {
            thread.join(TimeUnit.SECONDS.toMillis(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
