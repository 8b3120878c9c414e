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
 * Creates a topic, lets it be used for a while, deletes it and creates it again under the same
 * name, for ever: each time it must be a new one, empty, that keeps what was acknowledged.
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

    /**
     * As long as a broker looks for a controller that answers, and longer than most faults last.
     */
    private static final long REQUEST_TIMEOUT_NANOS = 10_000 * MS;

    private final Set<UUID> deleted = new HashSet<>();
    private int incarnations;

    /** Creations of which nobody told what became; each may have made one topic. */
    private int unconfirmedCreations;

    private boolean settling;
    private boolean done;
    private Object status = "nothing yet";

    /**
     * @param lifeMsMax how long each life is written to, at most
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

    /** The life it has now is its last. */
    public void settle() {
        settling = true;
    }

    /** Whether the last life was read to its end. */
    public boolean isDone() {
        return done;
    }

    /** How often it was born. */
    public int incarnations() {
        return incarnations;
    }

    /** What keeps it, for people. */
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
                        // By an attempt whose answer was lost.
                        case TOPIC_ALREADY_EXISTS -> {
                            if (unconfirmedCreations == 0) {
                                history.unexpected("churn of " + name, "exists already");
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
                    trace("is there with id " + topic.topicId());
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
            history.unexpected("churn of " + name, "born again with the id it had before: " + id);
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
     * @param maybeDeleted whether it may have been deleted before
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
                                history.unexpected("churn of " + name, "is gone already: " + id);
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
