package io.odradek.sim.client;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.CreateTopicsResponse.CreatableTopicResult;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.DeleteTopicsRequest.DeleteTopicState;
import io.odradek.wire.message.DeleteTopicsResponse;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataRequest.MetadataRequestTopic;
import io.odradek.wire.message.MetadataResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Repeatedly creates a topic, uses it, deletes it and re-creates it under the same name. Each incarnation must have a
 * new topic id, start empty, and keep its acknowledged records.
 */
public final class TopicChurn {
    private static final long MS = SimClient.MS;
    private static final short CREATE_VERSION = 7;
    private static final short DELETE_VERSION = 6;
    private static final short METADATA_VERSION = 12;

    private final SimClient client;
    private final ClientHistory history;
    private final String name;
    private final int replicas;
    private final long lifeMsMax;

    /** As long as a broker retries forwarding to a controller, and longer than most faults last. */
    private static final long REQUEST_TIMEOUT_NANOS = 10_000 * MS;

    private final Set<UUID> deleted = new HashSet<>();
    private int incarnations;

    /** Creations with an unknown outcome; each may have created one topic. */
    private int unconfirmedCreations;

    private boolean settling;
    private boolean done;
    private Object status = "nothing yet";

    /**
     * @param lifeMsMax the longest time that each incarnation is written to
     */
    public TopicChurn(SimClient client, ClientHistory history, String name, int replicas, long lifeMsMax) {
        this.client = client;
        this.history = history;
        this.name = name;
        this.replicas = replicas;
        this.lifeMsMax = lifeMsMax;
    }

    public void begin() {
        create(1 + client.random().nextInt(3));
    }

    /** Makes the current incarnation the last one. */
    public void settle() {
        settling = true;
    }

    /** Whether the last incarnation was read to its end. */
    public boolean isDone() {
        return done;
    }

    /** How often the topic was created. */
    public int incarnations() {
        return incarnations;
    }

    /** Describes what it is waiting for; empty when done. */
    public String pending() {
        return done ? "" : name + ": " + status + "; ";
    }

    private void create(int partitions) {
        status = "being created";
        client.call(
                client.anyBroker(),
                REQUEST_TIMEOUT_NANOS,
                CreateTopicsRequest.builder()
                        .topics(List.of(CreatableTopic.builder()
                                .name(name)
                                .numPartitions(partitions)
                                .replicationFactor((short) replicas)
                                .build()))
                        .timeoutMs(2000)
                        .build(),
                CREATE_VERSION,
                response -> {
                    CreatableTopicResult result =
                            ((CreateTopicsResponse) response).topics().getFirst();
                    ErrorCode error = ErrorCode.forCode(result.errorCode());
                    trace("creation: %s, id %s".formatted(error, result.topicId()));
                    switch (error) {
                        case NONE -> onCreated(result.topicId(), result.numPartitions());
                        // Created by an attempt whose response was lost.
                        case TOPIC_ALREADY_EXISTS -> {
                            if (unconfirmedCreations == 0) {
                                history.unexpected(
                                        "churn of " + name,
                                        "received TOPIC_ALREADY_EXISTS although no earlier attempt can have succeeded");
                            }
                            find(partitions);
                        }
                        case REQUEST_TIMED_OUT -> {
                            unconfirmedCreations++;
                            later(() -> create(partitions));
                        }
                        default -> later(() -> create(partitions));
                    }
                },
                reason -> {
                    unconfirmedCreations++;
                    later(() -> create(partitions));
                });
    }

    private void find(int partitions) {
        client.call(
                client.anyBroker(),
                MetadataRequest.builder()
                        .topics(List.of(
                                MetadataRequestTopic.builder().name(name).build()))
                        .allowAutoTopicCreation(false)
                        .build(),
                METADATA_VERSION,
                response -> {
                    var topic = ((MetadataResponse) response).topics().getFirst();
                    trace("exists with id " + topic.topicId());
                    if (topic.errorCode() == 0 && !deleted.contains(topic.topicId())) {
                        unconfirmedCreations--;
                        onCreated(topic.topicId(), topic.partitions().size());
                    } else {
                        later(() -> create(partitions));
                    }
                },
                reason -> later(() -> create(partitions)));
    }

    private void onCreated(UUID id, int partitions) {
        if (deleted.contains(id)) {
            history.unexpected("churn of " + name, "was re-created with the id of a deleted topic: " + id);
        }
        incarnations++;
        long until = client.nowNanos() + client.random().nextLong(1, lifeMsMax) * MS;
        TopicIncarnation incarnation = new TopicIncarnation(
                client,
                history,
                name,
                id,
                partitions,
                incarnations,
                () -> settling || client.nowNanos() >= until,
                () -> onVerified(id));
        status = incarnation;
        incarnation.begin();
    }

    private void onVerified(UUID id) {
        if (settling) {
            done = true;
            return;
        }
        status = "being deleted, id " + id;
        delete(id, false);
    }

    /**
     * @param maybeDeleted whether an earlier attempt may have succeeded
     */
    private void delete(UUID id, boolean maybeDeleted) {
        client.call(
                client.anyBroker(),
                REQUEST_TIMEOUT_NANOS,
                DeleteTopicsRequest.builder()
                        .topics(List.of(new DeleteTopicState(null, id)))
                        .timeoutMs(2000)
                        .build(),
                DELETE_VERSION,
                response -> {
                    ErrorCode error = ErrorCode.forCode(((DeleteTopicsResponse) response)
                            .responses()
                            .getFirst()
                            .errorCode());
                    trace("deletion of id %s: %s".formatted(id, error));
                    switch (error) {
                        case NONE, UNKNOWN_TOPIC_ID -> {
                            if (error == ErrorCode.UNKNOWN_TOPIC_ID && !maybeDeleted) {
                                history.unexpected(
                                        "churn of " + name,
                                        "received UNKNOWN_TOPIC_ID although no earlier deletion can have succeeded: "
                                                + id);
                            }
                            deleted.add(id);
                            create(1 + client.random().nextInt(3));
                        }
                        default -> later(() -> delete(id, maybeDeleted || error == ErrorCode.REQUEST_TIMED_OUT));
                    }
                },
                reason -> later(() -> delete(id, true)));
    }

    private void trace(String what) {
        history.trace("churn " + client.host(), new SimPartition(name, -1), what);
    }

    private void later(Runnable task) {
        client.after((50 + client.random().nextLong(200)) * MS, task);
    }
}
