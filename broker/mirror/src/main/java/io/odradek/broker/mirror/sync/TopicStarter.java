package io.odradek.broker.mirror.sync;

import com.google.re2j.Pattern;
import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.host.MirrorSettings;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceMetadata;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.common.text.RegexList;
import io.odradek.config.MirrorKeys;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.AddTopics;
import io.odradek.wire.control.mirror.MirrorCheckpoint;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.NewMirrorTopic;
import io.odradek.wire.control.mirror.Rejoin;
import io.odradek.wire.control.mirror.StopOptions;
import io.odradek.wire.control.mirror.TopicError;
import io.odradek.wire.control.mirror.TopicRule;
import io.odradek.wire.message.AlterMirrorsRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds source topics to a mirror, for an administrator or because they match its rules. Confined to {@link MirrorHost#loop}. */
public final class TopicStarter {
    private static final int PARTITIONS_PER_COMMAND = 2_000;
    private static final int SCHEMAS_POLL_MS = 100;
    private static final int SCHEMAS_POLLS_MAX = 150;

    private final SyncContext context;
    private final List<TopicError> errors = new ArrayList<>();
    private final @Nullable Order order;

    /** An administrator's request. Only that may take over a topic that exists here. */
    private record Order(RequestContext client, boolean force) {}

    private TopicStarter(SyncContext context, @Nullable Order order) {
        this.context = context;
        this.order = order;
    }

    /** Completes with an entry for each chosen topic, whose error code is 0 if the mirror has it now. */
    public static CompletableFuture<List<TopicError>> start(
            SyncContext context, RequestContext client, AlterMirrorsRequest request) {
        Pattern pattern = MirrorSettings.compile(request.topics());
        var starter = new TopicStarter(context, new Order(client, request.force()));
        return context.source()
                .metadata(null)
                .thenCompose(source -> Lineage.read(context, source.clusterId(), List.of(SchemasTopic.NAME))
                        .thenCompose(lineage -> {
                            // After a switch of some topics, the schemas still go from here to the source.
                            boolean ownsSchemas =
                                    lineage.copiesFrom(context.host().image().clusterId(), SchemasTopic.NAME);
                            List<String> matching = source.topics().keySet().stream()
                                    .filter(name -> context.settings().includes(pattern, name))
                                    .filter(name -> !ownsSchemas || !name.equals(SchemasTopic.NAME))
                                    .toList();
                            return starter.start(source, matching, request);
                        }));
    }

    private CompletableFuture<List<TopicError>> start(
            SourceMetadata source, List<String> matching, AlterMirrorsRequest request) {
        Set<String> only = Set.copyOf(request.only());
        Set<String> running = context.topics(context.host().image(), topic -> topic.phase() != MirrorPhase.STOPPED)
                .keySet();
        Predicate<String> wanted = name ->
                only.isEmpty() || only.contains(name) || running.contains(name) || name.equals(SchemasTopic.NAME);
        List<String> chosen = matching.stream().filter(wanted).toList();
        List<String> others = chosen.stream()
                .filter(name -> !running.contains(name) && !name.equals(SchemasTopic.NAME))
                .toList();
        AddTopics.Builder rules = AddTopics.newBuilder()
                .setRule(TopicRule.newBuilder().setRegex(request.topics()).setInclude(true))
                .addAllExceptions(RegexList.ofTopicNames(
                        matching.stream().filter(wanted.negate()).toList()));
        return plan(source, others).thenCompose(planned -> {
            if (planned.isEmpty() && !others.isEmpty()) {
                return CompletableFuture.completedFuture(results(others));
            }
            return (chosen.contains(SchemasTopic.NAME)
                            ? new TopicStarter(context, order).startSchemas(source, running.contains(SchemasTopic.NAME))
                            : CompletableFuture.completedFuture(true))
                    .thenCompose(_ -> add(source, planned))
                    .thenCompose(_ -> submit(source, rules))
                    .thenApply(_ -> results(chosen));
        });
    }

    /** Adds topics that do not exist here, or await their replacement. Completes with those that failed. */
    static CompletableFuture<List<TopicError>> follow(SyncContext context, SourceMetadata source, List<String> names) {
        var starter = new TopicStarter(context, null);
        return starter.plan(source, names)
                .thenCompose(planned -> starter.add(source, planned))
                .thenApply(_ -> starter.errors);
    }

    private List<TopicError> results(List<String> chosen) {
        Map<String, TopicError> failed = new HashMap<>();
        errors.forEach(error -> failed.put(error.getTopic(), error));
        return chosen.stream()
                .map(name -> failed.getOrDefault(
                        name, TopicError.newBuilder().setTopic(name).build()))
                .toList();
    }

    /** No record may arrive before the schemas that it was written with. */
    private CompletableFuture<Boolean> startSchemas(SourceMetadata source, boolean running) {
        return plan(source, running ? List.of() : List.of(SchemasTopic.NAME))
                .thenCompose(planned -> add(source, planned))
                .thenCompose(_ -> {
                    if (!errors.isEmpty()) {
                        throw new MirrorException(
                                ErrorCode.forCode(errors.getFirst().getErrorCode()),
                                "No topic was started, because _schemas cannot be mirrored. %s To mirror topics without their schemas, set schemas.enable=false."
                                        .formatted(errors.getFirst().getMessage()));
                    }
                    return context.source()
                            .offsets(
                                    List.of(Objects.requireNonNull(
                                            source.topics().get(SchemasTopic.NAME))),
                                    SourceClient.LATEST,
                                    false);
                })
                .thenCompose(ends ->
                        awaitSchemas(ends.getOrDefault(SchemasTopic.NAME, List.of(Long.MAX_VALUE)), SCHEMAS_POLLS_MAX));
    }

    private CompletableFuture<Boolean> awaitSchemas(List<Long> ends, int polls) {
        if (polls == 0) {
            throw MirrorException.retriable(
                    "No other topic was started, because _schemas has not arrived yet. Check it with --describe, and start again.");
        }
        @Nullable
        MirrorTopic topic = context.topics(context.host().image(), _ -> true).get(SchemasTopic.NAME);
        return context.arrived(Stream.ofNullable(topic).toList())
                .thenCompose(arrived -> arrived.values().stream().anyMatch(here -> Samples.reaches(here, ends))
                        ? CompletableFuture.completedFuture(true)
                        : Async.sleep(context.host().loop(), SCHEMAS_POLL_MS)
                                .thenCompose(_ -> awaitSchemas(ends, polls - 1)));
    }

    private CompletableFuture<List<NewMirrorTopic>> plan(SourceMetadata source, List<String> names) {
        List<SourceMetadata.Topic> topics = names.stream()
                .map(name -> Objects.requireNonNull(source.topics().get(name)))
                .toList();
        return Async.inChunks(
                topics, topic -> topic.partitions().size(), PARTITIONS_PER_COMMAND, chunk -> planChunk(source, chunk));
    }

    private CompletableFuture<?> add(SourceMetadata source, List<NewMirrorTopic> planned) {
        return Async.inChunks(
                planned,
                NewMirrorTopic::getSourceEndOffsetsCount,
                PARTITIONS_PER_COMMAND,
                chunk -> submit(source, AddTopics.newBuilder().addAllTopics(chunk)));
    }

    private CompletableFuture<List<TopicError>> submit(SourceMetadata source, AddTopics.Builder add) {
        add.setSourceClusterId(source.clusterId())
                .setOrdered(order != null)
                .addAllFollowedRules(context.settings().record().getRulesList());
        return context.host()
                .submit(
                        order == null ? null : order.client,
                        context.settings().name(),
                        MirrorCommand.newBuilder().setAddTopics(add),
                        context.host().loop())
                .thenApply(result -> {
                    errors.addAll(result.getTopicErrorsList());
                    return result.getTopicErrorsList();
                });
    }

    private CompletableFuture<List<NewMirrorTopic>> planChunk(
            SourceMetadata source, List<SourceMetadata.Topic> topics) {
        ClusterImage image = context.host().image();
        if (source.clusterId().equals(image.clusterId())) {
            throw new MirrorException(
                    ErrorCode.INVALID_CONFIG,
                    "The source is this cluster itself: correct the mirror's bootstrap.servers.");
        }
        List<String> names = topics.stream().map(SourceMetadata.Topic::name).toList();
        var ends = context.source().offsets(topics, SourceClient.LATEST, false);
        var configs = new FollowedConfigs(context).of(names);
        var lineage = Lineage.read(context, source.clusterId(), names);
        var owners = context.owners().read(names);
        var own = context.cluster()
                .partitions(names.stream()
                        .flatMap(name -> image.topic(name).stream())
                        .map(TopicImage::id)
                        .toList());
        return CompletableFuture.allOf(ends, configs, lineage, owners, own).thenApply(_ -> {
            List<NewMirrorTopic> planned = new ArrayList<>();
            for (SourceMetadata.Topic topic : topics) {
                try {
                    NewMirrorTopic.Builder next = describe(
                                    topic,
                                    ends.join().get(topic.name()),
                                    configs.join().get(topic.name()),
                                    image)
                            .addAllUpstream(lineage.join().upstream(topic.name(), image.clusterId()));
                    Optional.ofNullable(owners.join().get(topic.name()))
                            .filter(owned -> owned.id().equals(topic.id()))
                            .ifPresent(owned -> next.setSourceOwnership(owned.ownership()));
                    image.topic(topic.name())
                            .ifPresent(existing -> takeOver(
                                    next, lineage.join(), existing, own.join().get(existing.id()), image));
                    planned.add(next.build());
                } catch (MirrorException e) {
                    errors.add(TopicError.newBuilder()
                            .setTopic(topic.name())
                            .setErrorCode(e.error().code())
                            .setMessage(e.getMessage())
                            .build());
                }
            }
            return planned;
        });
    }

    private NewMirrorTopic.Builder describe(
            SourceMetadata.Topic topic,
            @Nullable List<Long> ends,
            @Nullable Map<String, String> configs,
            ClusterImage image) {
        if (ends == null) {
            throw new MirrorException(
                    ErrorCode.LEADER_NOT_AVAILABLE, "One of its partitions is unavailable at the source.");
        }
        if (configs == null) {
            throw new MirrorException(
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    "The source does not show its configs: the mirror's user needs DescribeConfigs on it.");
        }
        int replicas = context.settings().get(MirrorKeys.REPLICATION_FACTOR);
        int ofSource = topic.partitions().stream()
                .mapToInt(partition -> partition.replicaNodes().size())
                .min()
                .orElse(1);
        List<String> switches = order == null ? context.settings().switchesOf(topic.name()) : List.of();
        Map<String, String> all = new TreeMap<>(configs);
        if (!topic.name().equals(SchemasTopic.NAME) && context.settings().matches(MirrorKeys.TIERED, topic.name())) {
            all.put(TopicKeys.REMOTE_STORAGE.name(), "true");
        }
        return NewMirrorTopic.newBuilder()
                .setName(topic.name())
                .setSourceTopicId(Uuids.toProto(topic.id()))
                .setReplicationFactor(
                        replicas > 0
                                ? replicas
                                : Math.clamp(
                                        ofSource, 1, Math.max(1, image.brokers().size())))
                .setSwitching(!switches.isEmpty())
                .setStop(optionsOf(switches, image))
                .setSourceLeaderEpoch(topic.highestLeaderEpoch())
                .putAllConfigs(all)
                .addAllSourceEndOffsets(ends);
    }

    /** Those of the topics that the switches have chosen so far. */
    private StopOptions optionsOf(List<String> switches, ClusterImage image) {
        return switches.isEmpty()
                ? StopOptions.getDefaultInstance()
                : context.topics(image, topic -> topic.phase() == MirrorPhase.DRAINING).entrySet().stream()
                        .filter(topic ->
                                context.settings().switchesOf(topic.getKey()).contains(switches.getLast()))
                        .map(topic -> topic.getValue().record().getStop())
                        .findFirst()
                        .orElse(StopOptions.getDefaultInstance());
    }

    private void takeOver(
            NewMirrorTopic.Builder topic,
            Lineage lineage,
            TopicImage existing,
            @Nullable MirrorCheckpoint own,
            ClusterImage image) {
        @Nullable MirrorTopic mirrored = image.mirrors().readOnly(existing.id());
        if (mirrored != null && order == null && new TopicOwners(image).awaitsReplacement(mirrored)) {
            var followed = new FollowedConfigs(context);
            Map<String, String> configs = new TreeMap<>(image.configsOf(ConfigResource.topic(existing.name())));
            configs.keySet().removeIf(followed::isFollowed);
            configs.putAll(topic.getConfigsMap());
            topic.setReplaces(mirrored.ref())
                    .putAllConfigs(configs)
                    .setReplicationFactor(existing.partitions()
                                    .getFirst()
                                    .replicas()
                                    .size()
                            - existing.partitions().getFirst().addingReplicas().size());
            return;
        }
        if (mirrored != null) {
            throw exists("Mirror '%s' copies a topic of that name.".formatted(mirrored.mirror()));
        }
        if (order == null) {
            throw exists("It exists here.");
        }
        if (own == null) {
            throw new MirrorException(ErrorCode.LEADER_NOT_AVAILABLE, "One of its partitions is unavailable here.");
        }
        if (own.getEndOffsetsCount() > topic.getSourceEndOffsetsCount()) {
            throw exists("It has more partitions here than at the source: add them there first.");
        }
        List<Rejoin> shared = lineage.shared(existing, Uuids.fromProto(topic.getSourceTopicId()), image);
        long excess = 0;
        for (int partition = 0; partition < own.getEndOffsetsCount(); partition++) {
            Rejoin rejoin = partition < shared.size() ? shared.get(partition) : Rejoin.getDefaultInstance();
            excess += Math.max(0, own.getEndOffsets(partition) - rejoin.getOffset());
            topic.addRejoins(rejoin.toBuilder().setMayDiscard(order.force && !shared.isEmpty()));
        }
        if (excess > 0 && shared.isEmpty()) {
            throw exists(
                    "It exists here with records of its own, and neither is known as a stopped copy of the other. Delete it here, or leave it out.");
        }
        if (excess > 0 && !order.force) {
            throw exists(
                    "It has %d offsets here that were written after the two clusters parted. With --force they move to quarantine, and the topic becomes read-only."
                            .formatted(excess));
        }
        topic.setExistingTopicId(Uuids.toProto(existing.id())).setRelated(!shared.isEmpty());
    }

    private static MirrorException exists(String message) {
        return new MirrorException(ErrorCode.TOPIC_ALREADY_EXISTS, message);
    }
}
