package io.odradek.sim.client;

import io.odradek.raft.sim.Scheduler;
import io.odradek.raft.sim.SimProcess;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.MetadataResponse.MetadataResponsePartition;
import io.odradek.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A simulated client process, with a metadata cache and connections to the brokers. */
public final class SimClient {
    static final long MS = 1_000_000;
    private static final long REQUEST_TIMEOUT_NANOS = 3000 * MS;
    private static final long METADATA_TIMEOUT_NANOS = 1000 * MS;
    private static final short METADATA_VERSION = 12;

    private final int host;
    private final SimProcess process;
    private final Scheduler scheduler;
    private final SplittableRandom random;
    private final ClientNetwork network;
    private final StreamNetwork streams;
    private final Map<SimPartition, Integer> leaders = new HashMap<>();
    private final Map<SimPartition, Integer> leaderEpochs = new HashMap<>();
    private final Map<UUID, String> names = new HashMap<>();
    private List<Integer> brokers;
    private boolean refreshing;
    private boolean triesAllBrokers;

    public SimClient(
            int host, Scheduler scheduler, StreamNetwork streams, List<Integer> brokers, SplittableRandom random) {
        this.host = host;
        this.scheduler = scheduler;
        this.process = new SimProcess(scheduler, 1);
        this.streams = streams;
        this.brokers = List.copyOf(brokers);
        this.random = random;
        this.network = new ClientNetwork(streams, host, process);
    }

    public int host() {
        return host;
    }

    public SplittableRandom random() {
        return random;
    }

    public long nowNanos() {
        return scheduler.nowNanos();
    }

    public void after(long delayNanos, Runnable task) {
        process.after(delayNanos, task);
    }

    public OptionalInt leader(SimPartition at) {
        Integer leader = leaders.get(at);
        return leader == null || leader < 0 ? OptionalInt.empty() : OptionalInt.of(leader);
    }

    /** The known partitions of {@code topics}, sorted. */
    List<SimPartition> partitions(List<String> topics) {
        return leaders.keySet().stream()
                .filter(at -> topics.contains(at.topic()))
                .sorted()
                .toList();
    }

    /** Whether all these topics are in the metadata cache. */
    boolean knows(List<String> topics) {
        return names.values().containsAll(topics);
    }

    @Nullable
    String topicName(UUID id) {
        return names.get(id);
    }

    /** The topic must be in the metadata cache. */
    UUID topicId(String name) {
        return names.entrySet().stream()
                .filter(topic -> topic.getValue().equals(name))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Kills the process. With {@code notifyPeers}, its operating system closes the connections; otherwise the host just
     * goes silent.
     */
    void die(boolean notifyPeers) {
        process.kill();
        streams.processDied(host, notifyPeers);
    }

    void pause() {
        process.pause();
    }

    void resume() {
        process.resume();
    }

    /** Returns a probe of whether the current connection to the broker is still open at both ends. */
    BooleanSupplier connection(int broker) {
        return network.connection(broker);
    }

    /** Forgets the metadata, and asks these brokers from now on. */
    public void rebootstrap(List<Integer> others) {
        brokers = List.copyOf(others);
        leaders.clear();
        leaderEpochs.clear();
    }

    /** That of {@link #leader}; -1 if unknown. */
    int leaderEpoch(SimPartition at) {
        return leaderEpochs.getOrDefault(at, -1);
    }

    public int anyBroker() {
        return brokers.get(random.nextInt(brokers.size()));
    }

    /** Sends a request without retries. Exactly one of the callbacks runs. */
    public void call(int broker, Request request, int version, Consumer<Response> onResponse, Consumer<String> failed) {
        call(broker, REQUEST_TIMEOUT_NANOS, request, version, onResponse, failed);
    }

    public void call(
            int broker,
            long timeoutNanos,
            Request request,
            int version,
            Consumer<Response> onResponse,
            Consumer<String> failed) {
        network.call(broker, timeoutNanos, new ClientNetwork.Call(request, (short) version, onResponse, failed));
    }

    /** Refreshes the metadata, unless a refresh is in flight. */
    public void refresh(List<String> topics) {
        if (!refreshing) {
            refreshing = true;
            refreshFrom(anyBroker(), topics, triesAllBrokers ? brokers.size() : 1);
        }
    }

    /** Lets a refresh that fails go on to the next broker, as a real client's does. Otherwise its duration is a matter of luck. */
    public void tryAllBrokers() {
        triesAllBrokers = true;
    }

    private void refreshFrom(int broker, List<String> topics, int attempts) {
        List<MetadataRequest.MetadataRequestTopic> requested = new ArrayList<>();
        for (String topic : topics) {
            requested.add(
                    MetadataRequest.MetadataRequestTopic.builder().name(topic).build());
        }
        network.call(
                broker,
                METADATA_TIMEOUT_NANOS,
                new ClientNetwork.Call(
                        MetadataRequest.builder()
                                .topics(requested)
                                .allowAutoTopicCreation(false)
                                .build(),
                        METADATA_VERSION,
                        response -> {
                            refreshing = false;
                            if (brokers.contains(broker)) {
                                updateMetadata((MetadataResponse) response);
                            }
                        },
                        reason -> {
                            refreshing = attempts > 1;
                            if (refreshing) {
                                refreshFrom(
                                        brokers.get((brokers.indexOf(broker) + 1) % brokers.size()),
                                        topics,
                                        attempts - 1);
                            }
                        }));
    }

    private void updateMetadata(MetadataResponse response) {
        for (MetadataResponseTopic topic : response.topics()) {
            if (topic.errorCode() != ErrorCode.NONE.code() || topic.name() == null) {
                continue;
            }
            names.put(topic.topicId(), topic.name());
            for (MetadataResponsePartition partition : topic.partitions()) {
                var at = new SimPartition(topic.name(), partition.partitionIndex());
                leaders.put(at, partition.leaderId());
                leaderEpochs.put(at, partition.leaderEpoch());
            }
        }
    }
}
