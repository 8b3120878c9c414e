package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.broker.mirror.source.SourceOwners;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.Claim;
import io.odradek.wire.control.mirror.ClaimChanges;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.TopicOwnership;
import io.odradek.wire.message.TopicOwnersRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries the topics' claims to the source, and records its answers. After a failover it keeps trying, so that the former
 * primary is fenced at the first contact. Confined to {@link MirrorHost#loop}.
 */
record ClaimSync(SyncContext context) {
    private static final Logger LOG = LoggerFactory.getLogger(ClaimSync.class);
    private static final long RECHECK_MS = 100;

    /** Retrying would fence the source at some unexpected later time. */
    private static final Set<ErrorCode> FINAL_ERRORS = EnumSet.of(
            ErrorCode.UNSUPPORTED_VERSION,
            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
            ErrorCode.CLUSTER_AUTHORIZATION_FAILED);

    CompletableFuture<SyncLoop.Round> round() {
        ClusterImage image = context.host().image();
        @Nullable
        Claim first = context.topics(image, ClaimSync::isOpen).values().stream()
                .map(topic -> topic.record().getClaim())
                .min(Comparator.comparing(ClaimSync::releases))
                .orElse(null);
        if (first == null) {
            return SyncLoop.Round.IDLE.done();
        }
        Map<String, MirrorTopic> alike = context.topics(
                image,
                topic -> topic.record().getClaim().getState() == first.getState()
                        && topic.record().getClaim().getByAcl() == first.getByAcl());
        return context.source()
                .verified()
                .thenCompose(connection -> (first.getByAcl()
                                ? sendAcls(connection, alike, releases(first))
                                : sendOwners(alike))
                        .exceptionally(failure -> impossible(alike, first, MirrorException.of(failure))))
                .thenCompose(answers -> record(context, alike, answers))
                .thenApply(_ -> new SyncLoop.Round(RECHECK_MS, ""));
    }

    private static boolean isOpen(MirrorTopic topic) {
        Claim claim = topic.record().getClaim();
        return claim.getState() == Claim.State.FENCING || releases(claim);
    }

    private static boolean releases(Claim claim) {
        return claim.getState() == Claim.State.RELEASING;
    }

    private static Claim answer(MirrorTopic topic, Claim.State state, String reason) {
        return topic.record().getClaim().toBuilder()
                .setState(state)
                .setReason(reason)
                .build();
    }

    /** A fence that may be in place has to go, so a release is retried whatever the error is. */
    private static Map<String, Claim> impossible(Map<String, MirrorTopic> topics, Claim claim, MirrorException cause) {
        if (!FINAL_ERRORS.contains(cause.error())
                || (releases(claim) && cause.error() != ErrorCode.UNSUPPORTED_VERSION)) {
            throw cause;
        }
        Map<String, Claim> answers = new TreeMap<>();
        topics.forEach((name, topic) -> answers.put(
                name,
                releases(claim)
                        ? answer(topic, Claim.State.UNCLAIMED, "")
                        : answer(topic, Claim.State.IMPOSSIBLE, cause.getMessage())));
        return answers;
    }

    private static CompletableFuture<Map<String, Claim>> sendAcls(
            SourceConnection connection, Map<String, MirrorTopic> topics, boolean release) {
        var fence = new AclFence(connection);
        List<String> names = List.copyOf(topics.keySet());
        return (release ? fence.remove(names).thenApply(_ -> Map.<String, String>of()) : fence.set(names))
                .thenApply(failed -> {
                    Map<String, Claim> answers = new TreeMap<>();
                    topics.forEach((name, topic) -> answers.put(
                            name,
                            failed.containsKey(name)
                                    ? answer(topic, Claim.State.IMPOSSIBLE, failed.get(name))
                                    : answer(topic, release ? Claim.State.UNCLAIMED : Claim.State.FENCED, "")));
                    return answers;
                });
    }

    private CompletableFuture<Map<String, Claim>> sendOwners(Map<String, MirrorTopic> topics) {
        List<TopicOwnersRequest.OwnerChange> changes = new ArrayList<>();
        topics.forEach((name, topic) -> changes.add(new TopicOwnersRequest.OwnerChange(
                name,
                Uuids.fromProto(topic.record().getSourceTopicId()),
                topic.record().getClaim().getEpoch(),
                releases(topic.record().getClaim()),
                topic.record().getStop().getMoveClients() ? context.settings().get(MirrorKeys.REDIRECT_MS) : 0)));
        return context.owners().change(changes).thenApply(found -> {
            Map<String, Claim> answers = new TreeMap<>();
            topics.forEach((name, topic) -> answers.put(name, outcome(topic, found.get(name))));
            return answers;
        });
    }

    private Claim outcome(MirrorTopic topic, SourceOwners.@Nullable Topic source) {
        if (releases(topic.record().getClaim())) {
            return answer(topic, Claim.State.UNCLAIMED, "");
        }
        if (source == null || !source.id().equals(Uuids.fromProto(topic.record().getSourceTopicId()))) {
            return answer(topic, Claim.State.IMPOSSIBLE, "The topic was deleted there.");
        }
        TopicOwnership ownership = source.ownership();
        if (ownership.getOwner().equals(context.host().image().clusterId())) {
            return answer(topic, Claim.State.FENCED, "");
        }
        return source.mirrored()
                ? answer(topic, Claim.State.IMPOSSIBLE, "It is a mirror topic there too.")
                : answer(
                        topic,
                        Claim.State.REFUSED,
                        "It has given the topic to cluster %s, in epoch %d."
                                .formatted(ownership.getOwner(), ownership.getEpoch()));
    }

    /** @param next by topic name */
    static CompletableFuture<?> record(SyncContext context, Map<String, MirrorTopic> topics, Map<String, Claim> next) {
        ClaimChanges.Builder changes = ClaimChanges.newBuilder();
        next.forEach((name, claim) -> {
            MirrorTopic topic = Objects.requireNonNull(topics.get(name));
            changes.addTopicsBuilder()
                    .setTopic(topic.ref())
                    .setExpected(topic.record().getClaim())
                    .setNext(claim);
            if (claim.getState() == Claim.State.REFUSED) {
                LOG.error(
                        "Mirror {} cannot fence {} at the source. {}",
                        context.settings().name(),
                        name,
                        claim.getReason());
            }
        });
        return context.submit(MirrorCommand.newBuilder().setClaims(changes));
    }
}
