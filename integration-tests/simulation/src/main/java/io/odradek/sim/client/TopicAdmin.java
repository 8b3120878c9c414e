package io.odradek.sim.client;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.odradek.wire.message.IncrementalAlterConfigsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Creates topics, retrying until they exist. No other client creates them, so TOPIC_ALREADY_EXISTS is an error unless
 * an earlier response was lost.
 */
public final class TopicAdmin {
    private static final long MS = SimClient.MS;
    private static final short CREATE_VERSION = 7;
    private static final short CONFIGURE_VERSION = 1;
    private static final byte GROUP_RESOURCE = 32;

    private final SimClient client;
    private final ClientHistory history;

    public TopicAdmin(SimClient client, ClientHistory history) {
        this.client = client;
        this.history = history;
    }

    public void create(String topic, int partitions, int replicas, Runnable done) {
        create(topic, partitions, replicas, Map.of(), done);
    }

    public void create(String topic, int partitions, int replicas, Map<String, String> configs, Runnable done) {
        List<CreatableTopicConfig> own = new ArrayList<>();
        new TreeMap<>(configs).forEach((name, value) -> own.add(new CreatableTopicConfig(name, value)));
        create(
                CreatableTopic.builder()
                        .name(topic)
                        .numPartitions(partitions)
                        .replicationFactor((short) replicas)
                        .configs(own)
                        .build(),
                false,
                done);
    }

    public void configureGroup(String group, Map<String, String> configs, Runnable done) {
        List<AlterableConfig> set = new ArrayList<>();
        new TreeMap<>(configs).forEach((name, value) -> set.add(new AlterableConfig(name, (byte) 0, value)));
        Runnable retry = () -> client.after(200 * MS, () -> configureGroup(group, configs, done));
        client.call(
                client.anyBroker(),
                new IncrementalAlterConfigsRequest(
                        List.of(new AlterConfigsResource(GROUP_RESOURCE, group, set)), false),
                CONFIGURE_VERSION,
                response -> {
                    var result = ((IncrementalAlterConfigsResponse) response)
                            .responses()
                            .getFirst();
                    if (result.errorCode() == ErrorCode.INVALID_CONFIG.code()) {
                        history.unexpected("operator of " + group, String.valueOf(result.errorMessage()));
                    }
                    (result.errorCode() == ErrorCode.NONE.code() ? done : retry).run();
                },
                _ -> retry.run());
    }

    /**
     * @param maybeCreated whether an earlier attempt may have succeeded
     */
    private void create(CreatableTopic topic, boolean maybeCreated, Runnable done) {
        Consumer<Boolean> retry = nowMaybeCreated -> client.after(200 * MS, () -> create(topic, nowMaybeCreated, done));
        client.call(
                client.anyBroker(),
                CreateTopicsRequest.builder()
                        .topics(List.of(topic))
                        .timeoutMs(2000)
                        .build(),
                CREATE_VERSION,
                response -> {
                    ErrorCode error = ErrorCode.forCode(((CreateTopicsResponse) response)
                            .topics()
                            .getFirst()
                            .errorCode());
                    if (error == ErrorCode.TOPIC_ALREADY_EXISTS && !maybeCreated) {
                        history.unexpected(
                                "creator of " + topic.name(),
                                "received TOPIC_ALREADY_EXISTS although no earlier attempt can have succeeded");
                    }
                    if (error == ErrorCode.NONE || error == ErrorCode.TOPIC_ALREADY_EXISTS) {
                        done.run();
                    } else {
                        retry.accept(maybeCreated || error == ErrorCode.REQUEST_TIMED_OUT);
                    }
                },
                reason -> retry.accept(true));
    }
}
