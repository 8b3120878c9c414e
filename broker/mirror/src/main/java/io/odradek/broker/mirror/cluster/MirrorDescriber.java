package io.odradek.broker.mirror.cluster;

import io.odradek.broker.mirror.fetch.PartitionProgress;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.host.MirrorSettings;
import io.odradek.common.runtime.Futures;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.control.mirror.Claim;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.MirrorRecord;
import io.odradek.wire.control.mirror.MirrorTopicRecord;
import io.odradek.wire.control.mirror.Parting;
import io.odradek.wire.message.DescribeMirrorsRequest;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedMirror;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedPartition;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTopic;
import io.odradek.wire.message.DescribeMirrorsResponse.FencedTopic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a DescribeMirrors response from the metadata and from what the brokers report. Immutable. */
public record MirrorDescriber(ClusterImage image, DescribeMirrorsRequest request) {
    private record Key(String topic, int partition) {}

    /** This broker's part. */
    public DescribeMirrorsResponse local(List<PartitionProgress> progress, Map<String, List<String>> problems) {
        Map<String, Map<String, List<DescribedPartition>>> mirrors = new TreeMap<>();
        problems.keySet().forEach(name -> mirrors.put(name, new TreeMap<>()));
        Predicate<String> chosen = topicFilter();
        progress.stream()
                .filter(each -> chosen.test(each.topic()))
                .forEach(each -> mirrors.computeIfAbsent(each.mirror(), _ -> new TreeMap<>())
                        .computeIfAbsent(each.topic(), _ -> new ArrayList<>())
                        .add(DescribedPartition.builder()
                                .partition(each.partition())
                                .state(each.state().name())
                                .message(each.message())
                                .sourceOffset(each.sourceOffset())
                                .offset(each.offset())
                                .lagMs(each.lagMs())
                                .recoveryOffset(each.recoveryOffset())
                                .recoveryMs(each.recoveryMs())
                                .quietMs(each.quietMs())
                                .build()));
        return DescribeMirrorsResponse.builder()
                .mirrors(mirrors.entrySet().stream()
                        .map(mirror -> DescribedMirror.builder()
                                .name(mirror.getKey())
                                .problems(problems.getOrDefault(mirror.getKey(), List.of()))
                                .topics(mirror.getValue().entrySet().stream()
                                        .map(topic -> DescribedTopic.builder()
                                                .name(topic.getKey())
                                                .partitions(topic.getValue())
                                                .build())
                                        .toList())
                                .build())
                        .toList())
                .build();
    }

    private Predicate<String> topicFilter() {
        Set<String> names = Set.copyOf(request.topics());
        return name -> names.isEmpty() || names.contains(name);
    }

    public CompletableFuture<DescribeMirrorsResponse> describe(OwnCluster cluster) {
        Set<String> names = request.mirror().isEmpty()
                ? new TreeSet<>(image.mirrors().mirrors().keySet())
                : Set.of(MirrorSettings.of(image, request.mirror()).name());
        var local = new DescribeMirrorsRequest(request.mirror(), request.topics(), false, true);
        Map<Integer, List<DescribedMirror>> reports = new HashMap<>();
        List<CompletableFuture<Boolean>> calls = new ArrayList<>();
        for (int broker : request.live() && !names.isEmpty() ? MirrorHost.liveBrokers(image) : List.<Integer>of()) {
            calls.add(cluster.call(broker, local, DescribeMirrorsResponse.class)
                    .handle((response, _) -> response != null
                            && response.errorCode() == 0
                            && reports.put(broker, response.mirrors()) == null));
        }
        return Futures.all(calls)
                .thenApply(_ -> DescribeMirrorsResponse.builder()
                        .mirrors(names.stream()
                                .map(name -> mirror(name, reports))
                                .toList())
                        .fencedTopics(request.mirror().isEmpty() ? fencedTopics() : List.of())
                        .build());
    }

    private List<FencedTopic> fencedTopics() {
        var owners = new TopicOwners(image);
        Predicate<String> chosen = topicFilter();
        return image.mirrors().owners().keySet().stream()
                .filter(owners::isFenced)
                .flatMap(id -> image.topic(id).stream())
                .filter(topic -> chosen.test(topic.name()))
                .map(topic ->
                        new FencedTopic(topic.name(), owners.of(topic.id()).getOwner()))
                .sorted(Comparator.comparing(FencedTopic::name))
                .toList();
    }

    private DescribedMirror mirror(String name, Map<Integer, List<DescribedMirror>> reports) {
        Map<Key, DescribedPartition> live = new HashMap<>();
        List<String> problems = new ArrayList<>();
        new TreeMap<>(reports)
                .forEach((broker, mirrors) -> mirrors.stream()
                        .filter(mirror -> mirror.name().equals(name))
                        .forEach(mirror -> {
                            problems.addAll(mirror.problems());
                            mirror.topics()
                                    .forEach(topic -> topic.partitions().stream()
                                            .filter(partition -> image.topic(topic.name())
                                                    .flatMap(
                                                            found -> image.partition(found.id(), partition.partition()))
                                                    .filter(found -> found.leader() == broker)
                                                    .isPresent())
                                            .forEach(partition ->
                                                    live.put(new Key(topic.name(), partition.partition()), partition)));
                        }));
        MirrorRecord record = Objects.requireNonNull(image.mirrors().mirrors().get(name));
        Predicate<String> chosen = topicFilter();
        return DescribedMirror.builder()
                .name(name)
                .sourceClusterId(record.getSourceClusterId())
                .configs(image.mirrors().configsOf(name).keySet().stream()
                        .map(key -> new DescribeMirrorsResponse.DescribedConfig(
                                key, record.getConfigsMap().get(key)))
                        .toList())
                .rules(record.getRulesList().stream()
                        .map(rule -> new DescribeMirrorsResponse.DescribedRule(rule.getRegex(), rule.getInclude()))
                        .toList())
                .endedPatterns(record.getEndedPatternsList())
                .hasCut(record.getHasCut()
                        && image.mirrors().topicsOf(name).stream()
                                .filter(MirrorTopic::isRunning)
                                .allMatch(image.mirrors()::endsAtCheckpoint))
                .problems(problems)
                .topics(image.mirrors().topicsOf(name).stream()
                        .flatMap(topic -> image
                                .topic(topic.id())
                                .filter(hosted -> chosen.test(hosted.name()))
                                .map(hosted -> topic(topic, hosted, live))
                                .stream())
                        .sorted(Comparator.comparing(DescribedTopic::name))
                        .toList())
                .build();
    }

    private DescribedTopic topic(MirrorTopic topic, TopicImage hosted, Map<Key, DescribedPartition> live) {
        MirrorTopicRecord record = topic.record();
        return DescribedTopic.builder()
                .name(hosted.name())
                .sourceTopicId(Uuids.fromProto(record.getSourceTopicId()))
                .upstream(record.getUpstreamList())
                .state(topic.state().name())
                .forced(record.getForced())
                .endedAtCut(record.getEndsAtCheckpoint())
                .hasCut(topic.isRunning() && image.mirrors().endsAtCheckpoint(topic))
                .notes(notes(topic))
                .skippedGroups(record.getSkippedGroupsList())
                .partitions(hosted.partitions().stream()
                        .map(partition ->
                                partition(topic, partition, live.get(new Key(hosted.name(), partition.partition()))))
                        .toList())
                .build();
    }

    private List<String> notes(MirrorTopic topic) {
        var owners = new TopicOwners(image);
        if (owners.isFenced(topic.id())) {
            return List.of("It has since moved to cluster %s, and is read-only here."
                    .formatted(owners.of(topic.id()).getOwner()));
        }
        Claim claim = topic.record().getClaim();
        String fence = switch (claim.getState()) {
            case FENCING -> "The source is fenced as soon as it can be reached.";
            case FENCED -> claim.getByAcl() ? "An ACL at the source denies writes." : "The source is fenced.";
            case RELEASING -> "The source becomes writable again as soon as it can be reached.";
            case IMPOSSIBLE, REFUSED -> "The source stays writable. " + claim.getReason();
            case UNCLAIMED, UNRECOGNIZED -> topic.isRunning() ? "" : "The source stays writable.";
        };
        String replaced = topic.record().getCopiedAgain()
                ? "A failback could not rewind the former topic, and has replaced it. Its own records are in quarantine, or if they were uploaded, in a deleted topic for 7 days."
                : "";
        int unused = topic.record().getStop().getSkipOffsets();
        String skipped =
                unused == 0 ? "" : "New records begin %d offsets after the first one not copied.".formatted(unused);
        return Stream.of(fence, replaced, skipped)
                .filter(note -> !note.isEmpty())
                .toList();
    }

    private DescribedPartition partition(
            MirrorTopic topic, PartitionImage partition, @Nullable DescribedPartition live) {
        MirrorPartitionRecord state = topic.partition(partition.partition());
        var described = live != null && topic.phase() != MirrorPhase.STOPPED
                ? live.toBuilder()
                : DescribedPartition.builder().partition(partition.partition());
        described
                .leader(partition.leader())
                .discardedFrom(state.getDiscardedFrom())
                .discardedTo(state.getDiscardedTo());
        boolean retrying = live != null && live.state().equals(MirrorState.FAILED.name());
        described.state(
                (topic.isRunning() && (state.hasFailure() || retrying) ? MirrorState.FAILED : topic.state()).name());
        if (state.hasFailure()) {
            described.message(state.getFailure().getMessage());
        } else if (request.live() && live == null && topic.phase() != MirrorPhase.STOPPED) {
            described.message(
                    partition.leader() == PartitionImage.NO_LEADER
                            ? "It has no leader."
                            : "Its leader has not reported it.");
        }
        if (state.hasParting()) {
            Parting parting = state.getParting();
            described
                    .sourceOffset(parting.getSourceEndOffset())
                    .offset(parting.getOffset())
                    .lagMs(-1)
                    .recoveryOffset(-1)
                    .recoveryMs(-1)
                    .end(new DescribeMirrorsResponse.DescribedEnd(
                            parting.getSourceSeenMs(),
                            parting.getShared().getOffset(),
                            parting.getShared().getStableOffset(),
                            parting.getBeyondCheckpoint(),
                            parting.getAbortedTotal(),
                            parting.getAbortedList().stream()
                                    .map(open -> new DescribeMirrorsResponse.DescribedTransaction(
                                            open.getProducerId(), open.getProducerEpoch(), open.getFirstOffset()))
                                    .toList()));
        }
        return described.build();
    }
}
