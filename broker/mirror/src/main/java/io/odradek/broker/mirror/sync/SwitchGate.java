package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.source.SourceMetadata;
import io.odradek.broker.mirror.source.SourceOwners;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.LeftBehind;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.control.mirror.Claim;
import io.odradek.wire.control.mirror.StopOptions;
import io.odradek.wire.control.mirror.TopicRule;
import io.odradek.wire.message.AlterMirrorsResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the DRAINING topics are fenced at the source, and whether a switch may go on without a fence. Each result lists
 * what it waits for. Confined to {@link MirrorHost#loop}.
 */
record SwitchGate(SyncContext context) {
    /** Running producers wait from the fence until everything has arrived, so it comes only once the copy is this close. */
    private static final long LAG_MS_MAX = 5_000;

    static boolean isFenced(MirrorTopic topic) {
        return topic.record().getClaim().getState() == Claim.State.FENCED;
    }

    static boolean acceptsClients(MirrorTopic topic) {
        return Findings.accepts(topic.record().getStop(), LeftBehind.CLIENTS);
    }

    /** Whether the topic has yet to be claimed. */
    boolean needsClaim(String name, MirrorTopic topic) {
        return topic.record().getClaim().getState() == Claim.State.UNCLAIMED
                && topic.record().getStop().getFence() != StopOptions.Fence.NONE
                && !name.equals(SchemasTopic.NAME);
    }

    /** Empty unless the claim is on its way, or has failed in a way that holds up the switch. */
    static Optional<String> claimObstacle(MirrorTopic topic) {
        Claim claim = topic.record().getClaim();
        StopOptions options = topic.record().getStop();
        boolean required = options.getMoveClients() || options.getFence() == StopOptions.Fence.ACL;
        return switch (claim.getState()) {
            case FENCING, RELEASING -> Optional.of("is being fenced at the source");
            case IMPOSSIBLE, REFUSED ->
                Optional.of("cannot be fenced at the source. " + claim.getReason())
                        .filter(_ -> required || claim.getState() == Claim.State.REFUSED);
            case UNCLAIMED, FENCED, UNRECOGNIZED -> Optional.empty();
        };
    }

    /** What the switch would leave behind although it is not accepted. Each command has its own options. */
    CompletableFuture<List<String>> leftBehind(Map<String, MirrorTopic> draining) {
        List<StopOptions> commands = draining.values().stream()
                .filter(topic -> !isFenced(topic))
                .map(topic -> topic.record().getStop())
                .distinct()
                .toList();
        Predicate<String> chosen = name -> draining.containsKey(name)
                || !context.settings().switchesOf(name).isEmpty();
        boolean named = context.settings().record().getRulesList().stream()
                .filter(TopicRule::getSwitching)
                .noneMatch(rule -> rule.getRegex().equals(".*"));
        return Async.inChunks(
                commands,
                _ -> 1,
                1,
                options -> SwitchCheck.of(context, chosen, named, options.getFirst())
                        .thenApply(findings -> findings.stream()
                                .filter(AlterMirrorsResponse.Finding::blocks)
                                .map(AlterMirrorsResponse.Finding::message)
                                .toList()));
    }

    CompletableFuture<List<String>> behind(Map<String, MirrorTopic> topics) {
        return context.progress(topics.keySet())
                .thenApply(described -> described.stream()
                        .filter(topic -> topic.partitions().stream()
                                .anyMatch(partition -> partition.sourceOffset() < 0
                                        || partition.lagMs() > LAG_MS_MAX
                                        || partition.offset() < 0
                                        || partition.state().equals(MirrorState.FAILED.name())))
                        .map(topic -> "'%s' is still behind".formatted(topic.name()))
                        .toList());
    }

    CompletableFuture<?> claim(Map<String, MirrorTopic> topics) {
        return context.owners().read(topics.keySet()).thenCompose(owners -> {
            Map<String, Claim> claims = new TreeMap<>();
            for (String name : topics.keySet()) {
                long epoch = Optional.ofNullable(owners.get(name))
                        .map(topic -> topic.ownership().getEpoch())
                        .orElse(0L);
                claims.put(
                        name,
                        Claim.newBuilder()
                                .setState(Claim.State.FENCING)
                                .setEpoch(epoch + 1)
                                .build());
            }
            return ClaimSync.record(context, topics, claims);
        });
    }

    /** The source's metadata, with leader epochs in which the fenced topics' leaders enforce the fence. */
    CompletableFuture<SourceMetadata> metadata(Map<String, MirrorTopic> draining) {
        List<String> fenced = draining.entrySet().stream()
                .filter(topic -> isFenced(topic.getValue())
                        && !topic.getValue().record().getClaim().getByAcl())
                .map(Map.Entry::getKey)
                .toList();
        return context.owners()
                .read(fenced)
                .thenCompose(owners -> context.source()
                        .metadata(draining.keySet())
                        .thenApply(source -> {
                            fenced.forEach(name -> requireFence(
                                    name, owners.get(name), source.topics().get(name)));
                            return source;
                        }));
    }

    private void requireFence(String name, SourceOwners.@Nullable Topic owned, SourceMetadata.@Nullable Topic topic) {
        if (owned == null
                || !owned.ownership().getOwner().equals(context.host().image().clusterId())) {
            throw MirrorException.retriable(
                    "The source has reclaimed or deleted '%s'. Cancel the switch with --resume, and stop again."
                            .formatted(name));
        }
        if (topic == null
                || topic.partitions().size() != owned.leaderEpochs().size()
                || topic.partitions().stream()
                        .anyMatch(partition ->
                                partition.leaderEpoch() < owned.leaderEpochs().get(partition.partitionIndex()))) {
            context.source().rotate();
            throw MirrorException.retriable("A broker of the source is behind with the metadata.");
        }
    }
}
