package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.common.retry.Backoff;
import io.odradek.config.MirrorKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.control.mirror.Checkpoints;
import io.odradek.wire.control.mirror.MirrorCheckpoint;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.TopicRef;
import io.odradek.wire.control.mirror.TopicRefs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes cuts at the source, and records them as they arrive. A topic that is late or faulty holds back only those that have
 * shared transactions with it. Confined to {@link MirrorHost#loop}.
 */
final class CutSync {
    private static final Logger LOG = LoggerFactory.getLogger(CutSync.class);
    private static final long NEVER = Long.MIN_VALUE;

    private final SyncContext context;
    private final Runnable refreshTopics;
    private final Runnable onRecorded;
    private final Backoff arrivalMs = Backoff.exponential(20, 1_000);
    private final List<PendingCut> pending = new ArrayList<>();
    private final Map<TopicRef, Confirmation> confirmed = new HashMap<>();

    /** Of the last cut that was taken. */
    private List<List<CutGroups.Topic>> groups = List.of();

    private String problem = "";
    private long reachableSinceNanos = NEVER;
    private long takenNanos = NEVER;

    /** The checkpoints of topics that must be recorded together, by name. */
    private record PendingCut(Map<String, Member> members, long takenNanos) {}

    /** @param before the topic when the cut was taken */
    private record Member(MirrorTopic before, MirrorCheckpoint checkpoint) {}

    /** At {@code nanos} it was learned that a topic's checkpoint held at {@code takenMs}, in epoch milliseconds. */
    private record Confirmation(long takenMs, long nanos) {}

    /** @param refreshTopics called if the source has topics or partitions that are missing here */
    CutSync(SyncContext context, Runnable refreshTopics, Runnable onRecorded) {
        this.context = context;
        this.refreshTopics = refreshTopics;
        this.onRecorded = onRecorded;
    }

    CompletableFuture<SyncLoop.Round> round() {
        if (!context.settings().get(MirrorKeys.CUTS)
                || running().values().stream().noneMatch(MirrorTopic::isCopying)) {
            reachableSinceNanos = NEVER;
            pending.clear();
            return SyncLoop.Round.IDLE.done();
        }
        return context.source()
                .verified()
                .whenComplete((_, failure) -> reachableSinceNanos =
                        failure != null ? NEVER : reachableSinceNanos == NEVER ? now() : reachableSinceNanos)
                .thenCompose(connection -> giveUpOverdue().thenCompose(_ -> takeIfDue(connection)))
                .thenCompose(_ -> recordArrived())
                .thenApply(_ -> {
                    long intervalMs = context.settings().get(MirrorKeys.SYNC_MS);
                    return new SyncLoop.Round(
                            pending.isEmpty() ? intervalMs : Math.min(intervalMs, arrivalMs.next()), problem);
                });
    }

    private long now() {
        return context.host().loop().nanoTime();
    }

    private boolean hasPassed(long sinceNanos, ConfigKey<Integer> ms) {
        return now() - sinceNanos
                >= TimeUnit.MILLISECONDS.toNanos(context.settings().get(ms));
    }

    private Map<String, MirrorTopic> running() {
        return context.topics(context.host().image(), MirrorTopic::isRunning);
    }

    private boolean hasCut(MirrorTopic topic) {
        return context.host().image().mirrors().endsAtCheckpoint(topic);
    }

    private CompletableFuture<?> giveUpOverdue() {
        Map<String, MirrorTopic> running = running();
        confirmed
                .keySet()
                .retainAll(running.values().stream().map(MirrorTopic::ref).collect(Collectors.toSet()));
        pending.removeIf(cut -> hasPassed(cut.takenNanos, MirrorKeys.CUT_TIMEOUT_MS));
        Set<String> overdue = new TreeSet<>();
        running.forEach((name, topic) -> {
            long sinceNanos = confirmed.computeIfAbsent(topic.ref(), _ -> new Confirmation(0, now())).nanos;
            if (hasCut(topic)
                    && hasPassed(sinceNanos, MirrorKeys.CUT_TIMEOUT_MS)
                    && hasPassed(reachableSinceNanos, MirrorKeys.CUT_TIMEOUT_MS)) {
                overdue.add(name);
            }
        });
        groups.stream()
                .filter(group -> group.stream().anyMatch(topic -> overdue.contains(topic.name())))
                .forEach(group -> group.forEach(topic -> overdue.add(topic.name())));
        return leaveCut(overdue, "no later one arrived within cuts.timeout.ms");
    }

    private CompletableFuture<?> leaveCut(Set<String> names, String reason) {
        Map<String, MirrorTopic> leaving = running();
        leaving.keySet().retainAll(names);
        leaving.values().removeIf(topic -> !hasCut(topic));
        if (leaving.isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        var refs = TopicRefs.newBuilder()
                .addAllTopics(leaving.values().stream().map(MirrorTopic::ref).toList());
        return context.submit(MirrorCommand.newBuilder().setLeaveCut(refs))
                .thenRun(() -> LOG.warn(
                        "Mirror {} gave up a cut, because {}. {}",
                        context.settings().name(),
                        reason,
                        SyncContext.summarize(
                                "Until it has another, a failover would not keep the transactions of these topics whole",
                                List.copyOf(leaving.keySet()))));
    }

    private CompletableFuture<?> takeIfDue(SourceConnection connection) {
        boolean due = pending.isEmpty() || hasPassed(takenNanos, MirrorKeys.SYNC_MS);
        if (!due || connection.highest(ApiKey.TAKE_CUT) < 0) {
            return CompletableFuture.completedFuture(true);
        }
        Map<String, MirrorTopic> running = running();
        long nowMs = context.host().loop().wallClockMs();
        Map<String, CutGroups.Topic> ages = new TreeMap<>();
        running.forEach((name, topic) -> {
            long takenMs = Math.max(
                    topic.checkpoint().getTakenMs(),
                    confirmed.getOrDefault(topic.ref(), new Confirmation(0, 0)).takenMs);
            boolean dated = hasCut(topic) && takenMs > 0;
            ages.put(
                    name,
                    new CutGroups.Topic(
                            name, hasCut(topic), dated ? Math.max(0, nowMs - takenMs) : CutGroups.UNKNOWN_AGE_MS));
        });
        long historyMs =
                ages.values().stream().mapToLong(CutGroups.Topic::ageMs).max().orElse(0) + CutGroups.MARGIN_MS;
        takenNanos = now();
        return SourceCut.take(context, connection, running.keySet(), historyMs)
                .thenCompose(cut -> plan(cut, running, ages));
    }

    /** Decides for each group of topics whether it waits for this cut to arrive, keeps its old one, or gives that up. */
    private CompletableFuture<?> plan(
            SourceCut cut, Map<String, MirrorTopic> running, Map<String, CutGroups.Topic> changed) {
        Map<String, Member> ready = new TreeMap<>();
        Set<String> leaving = new TreeSet<>();
        running.forEach((name, topic) -> {
            Optional<MirrorCheckpoint> checkpoint = cut.checkpoint(name, topic, context.settings());
            boolean gone = cut.lacks(name, topic);
            if (gone
                    || (hasCut(topic)
                            && checkpoint
                                    .filter(found -> isSame(found, topic.checkpoint()))
                                    .isPresent())) {
                changed.remove(name);
                confirmed.put(topic.ref(), new Confirmation(gone ? 0 : cut.takenMs(), now()));
                var _ = gone && leaving.add(name);
            } else if (topic.isCopying()
                    && topic.partitions().values().stream().noneMatch(MirrorPartitionRecord::hasFailure)) {
                checkpoint.ifPresent(found -> ready.put(name, new Member(topic, found)));
            }
        });
        addMissingTopics(cut, changed);
        groups = CutGroups.of(
                changed.values(), cut.cut().hasHistory() ? cut.cut().getHistory() : null);
        // An earlier cut can still arrive while the source is unavailable, but not once the copy has stopped.
        pending.removeIf(earlier -> earlier.members.keySet().stream()
                .anyMatch(name -> !ready.containsKey(name)
                        && !cut.cut().getUnavailableTopicsList().contains(name)));
        Set<String> awaited = new HashSet<>();
        pending.forEach(earlier -> awaited.addAll(earlier.members.keySet()));
        List<String> held = new ArrayList<>();
        for (List<CutGroups.Topic> group : groups) {
            List<String> names = group.stream().map(CutGroups.Topic::name).toList();
            List<String> faulty =
                    names.stream().filter(name -> !ready.containsKey(name)).toList();
            if (faulty.isEmpty() && names.stream().noneMatch(awaited::contains)) {
                await(names, ready);
            } else if (!group.stream().allMatch(CutGroups.Topic::hasCut)) {
                // To wait for a topic without a cut would cost the others records, and keep nothing whole.
                leaving.addAll(names);
            }
            names.stream()
                    .filter(name ->
                            !faulty.isEmpty() && ready.containsKey(name) && running.containsKey(faulty.getFirst()))
                    .forEach(name -> held.add("'%s' with '%s'".formatted(name, faulty.getFirst())));
        }
        problem = SyncContext.summarize(
                "Some topics get no later cut, because they may share transactions with one that is paused, failed or unavailable",
                held);
        return leaveCut(leaving, "a topic was deleted at the source, or shares transactions with one that has no cut");
    }

    private static boolean isSame(MirrorCheckpoint one, MirrorCheckpoint other) {
        return one.toBuilder()
                .clearTakenMs()
                .build()
                .equals(other.toBuilder().clearTakenMs().build());
    }

    /** A topic that is about to be mirrored joins the cut at offset 0, so no cut may have a part of its transactions. */
    private void addMissingTopics(SourceCut cut, Map<String, CutGroups.Topic> changed) {
        ClusterImage image = context.host().image();
        for (String name : cut.cut().getOtherTopicsList()) {
            boolean coming = image.topic(name)
                    .map(topic -> Optional.ofNullable(image.mirrors().readOnly(topic.id()))
                            .filter(copy -> copy.isRunning()
                                    && copy.mirror().equals(context.settings().name()))
                            .isPresent())
                    .orElseGet(() -> context.settings().follows(name));
            if (coming) {
                changed.putIfAbsent(
                        name,
                        new CutGroups.Topic(name, context.settings().record().getHasCut(), CutGroups.UNKNOWN_AGE_MS));
                refreshTopics.run();
            }
        }
    }

    private void await(List<String> names, Map<String, Member> ready) {
        Map<String, Member> members = new TreeMap<>();
        names.forEach(name -> members.put(name, Objects.requireNonNull(ready.get(name))));
        pending.add(new PendingCut(members, takenNanos));
        arrivalMs.reset();
        ClusterImage image = context.host().image();
        if (members.values().stream()
                .anyMatch(member -> image.partition(member.before.id(), member.checkpoint.getEndOffsetsCount() - 1)
                        .isEmpty())) {
            refreshTopics.run();
        }
    }

    private CompletableFuture<?> recordArrived() {
        if (pending.isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        Map<String, MirrorTopic> awaited = running();
        awaited.keySet()
                .retainAll(pending.stream()
                        .flatMap(cut -> cut.members.keySet().stream())
                        .collect(Collectors.toSet()));
        return context.arrived(awaited.values()).thenCompose(arrived -> {
            ClusterImage image = context.host().image();
            pending.removeIf(cut -> !cut.members.values().stream().allMatch(member -> isCurrent(member, image)));
            List<PendingCut> complete = pending.stream()
                    .filter(cut -> cut.members.values().stream()
                            .allMatch(member -> Samples.reaches(
                                    arrived.get(member.before.id()), member.checkpoint.getEndOffsetsList())))
                    .toList();
            // Another broker may record a later cut while this command is retried, so a cut is not sent twice.
            pending.removeAll(Set.copyOf(complete));
            return record(
                    complete.stream()
                            .flatMap(cut -> cut.members.values().stream())
                            .toList(),
                    image);
        });
    }

    private static boolean isCurrent(Member member, ClusterImage image) {
        @Nullable MirrorTopic now = image.mirrors().topic(member.before.id());
        return now != null
                && now.isRunning()
                && now.ref().equals(member.before.ref())
                && now.checkpoint().equals(member.before.checkpoint());
    }

    private CompletableFuture<?> record(List<Member> members, ClusterImage image) {
        if (members.isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        var cut = Checkpoints.newBuilder()
                .setBasis(image.mirrors().checkpointBasis(context.settings().name()))
                .addAllTopics(members.stream().map(Member::checkpoint).toList());
        return context.submit(MirrorCommand.newBuilder().setRecordCut(cut)).thenRun(() -> {
            members.forEach(member ->
                    confirmed.put(member.before.ref(), new Confirmation(member.checkpoint.getTakenMs(), now())));
            onRecorded.run();
        });
    }
}
