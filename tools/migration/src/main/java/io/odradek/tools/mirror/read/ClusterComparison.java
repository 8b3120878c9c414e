package io.odradek.tools.mirror.read;

import static java.util.Objects.requireNonNull;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.mirror.compare.ComparisonCriteria;
import io.odradek.tools.mirror.compare.FindingKind;
import io.odradek.tools.mirror.compare.MirrorFinding;
import io.odradek.tools.mirror.compare.MirroredTopicConfig;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;

/** Runs one comparison of a source cluster and its mirror or import. Changes nothing in either. */
public final class ClusterComparison {
    private final MirrorCluster source;
    private final MirrorCluster target;
    private final ComparisonScope scope;
    private final List<MirrorFinding> general = new ArrayList<>();

    private ClusterComparison(MirrorCluster source, MirrorCluster target, ComparisonScope scope) {
        this.source = source;
        this.target = target;
        this.scope = scope;
    }

    public static ComparisonResult of(MirrorCluster source, MirrorCluster target, ComparisonScope scope)
            throws InterruptedException, ExecutionException {
        return new ClusterComparison(source, target, scope).run();
    }

    /** One cluster's metadata, configs and offsets for the selected topics and groups. */
    private record ClusterState(
            Map<String, TopicDescription> topics,
            Map<String, MirroredTopicConfig> settings,
            Map<TopicPartition, Map<String, OffsetAndMetadata>> committedOffsets,
            Map<TopicPartition, Long> ends) {

        /** Committed offsets are read before end offsets, so that none is beyond the end. */
        static ClusterState of(MirrorCluster side, List<String> names, List<String> groups) {
            var topics = side.describe(names);
            var partitions = topics.values().stream()
                    .flatMap(t -> t.partitions().stream().map(p -> new TopicPartition(t.name(), p.partition())))
                    .toList();
            return new ClusterState(
                    topics,
                    side.settings(names),
                    new ClusterGroups(side).committedOffsets(groups),
                    side.ends(partitions));
        }

        int partitions(String topic) {
            TopicDescription description = topics.get(topic);
            return description == null ? 0 : description.partitions().size();
        }

        PartitionPair.PartitionState partitionState(String topic, int number) {
            var partition = new TopicPartition(topic, number);
            return new PartitionPair.PartitionState(
                    partition, requireNonNull(ends.get(partition)), committedOffsets.getOrDefault(partition, Map.of()));
        }
    }

    private ComparisonResult run() throws InterruptedException, ExecutionException {
        Instant moment = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        noteSkipped("by --skip", scope.skipped());
        noteSkipped("by --ignore-setting", scope.ignoredSettings());
        List<String> names = topics();
        List<String> groups = groups();
        List<AclBinding> acls = missingAcls();
        ClusterState from = ClusterState.of(source, names, groups);
        ClusterState to = ClusterState.of(target, targetTopics(names), groupsOfTarget(groups));
        var pairs = new ConcurrentLinkedQueue<PartitionPair>();
        for (String name : names) {
            for (int p = 0; p < Math.min(from.partitions(name), to.partitions(targetName(name))); p++) {
                var sourceState = from.partitionState(name, p);
                var criteria = ComparisonCriteria.of(
                        requireNonNull(from.settings.get(name)), sourceState.end(), scope.sameOffsets());
                pairs.add(new PartitionPair(sourceState, to.partitionState(targetName(name), p), criteria));
            }
        }
        var compared = compare(pairs).stream()
                .sorted(Comparator.comparingInt(
                        c -> c.pair().source().partition().partition()))
                .collect(
                        Collectors.groupingBy(c -> c.pair().source().partition().topic()));
        var topics = names.stream()
                .map(name -> topic(name, from, to, compared.getOrDefault(name, List.of())))
                .toList();
        return new ComparisonResult(moment, topics, acls, general);
    }

    private List<String> topics() {
        Set<String> all = source.topics();
        var names = new ArrayList<>(NameSelector.of("topic", scope.topics(), all));
        if (names.size() < all.size()) {
            noteSkipped("by --topic", List.of(MirrorFinding.number(all.size() - names.size(), "topic")));
        }
        var internalTopics = names.stream()
                .filter(name -> NameSelector.isMirrorMakerTopic(name, scope.topics()))
                .toList();
        noteSkipped("MirrorMaker's topics", internalTopics);
        names.removeAll(internalTopics);
        if (names.isEmpty()) {
            throw new CommandException(
                    "Nothing to compare: %s has no topic that this user may describe".formatted(source));
        }
        return names;
    }

    private List<String> targetTopics(List<String> names) {
        Set<String> expected = names.stream().map(this::targetName).collect(Collectors.toSet());
        Set<String> all = target.topics();
        if (scope.topics() == null) {
            noteSkipped(
                    "topics only on the target",
                    all.stream()
                            .filter(t -> !expected.contains(t) && !NameSelector.isMirrorMakerTopic(t, null))
                            .toList());
        }
        return all.stream().filter(expected::contains).toList();
    }

    private List<String> groups() {
        if (scope.skipped().contains(ComparisonScope.Part.GROUPS)) {
            return List.of();
        }
        noteSkipped("share groups", new ClusterGroups(source).shareGroups());
        List<String> all = new ClusterGroups(source).names();
        List<String> chosen = NameSelector.of("group", scope.groups(), all);
        if (chosen.size() < all.size()) {
            noteSkipped("by --group", List.of(MirrorFinding.number(all.size() - chosen.size(), "group")));
        }
        return chosen;
    }

    private List<String> groupsOfTarget(List<String> chosen) {
        if (scope.skipped().contains(ComparisonScope.Part.GROUPS)) {
            return List.of();
        }
        var shared = new ClusterGroups(target)
                .names().stream().collect(Collectors.partitioningBy(Set.copyOf(chosen)::contains));
        if (scope.groups() == null) {
            noteSkipped("groups only on the target", requireNonNull(shared.get(false)));
        }
        return requireNonNull(shared.get(true));
    }

    private List<AclBinding> missingAcls() {
        if (scope.skipped().contains(ComparisonScope.Part.ACLS)) {
            return List.of();
        }
        if (!scope.prefix().isEmpty()) {
            noteSkipped("by --prefix", List.of(ComparisonScope.Part.ACLS));
            return List.of();
        }
        Set<AclBinding> expected = source.acls().orElse(Set.of());
        Set<AclBinding> found = target.acls().orElse(Set.of());
        noteSkipped(
                "ACLs only on the target",
                found.stream()
                        .filter(acl -> !expected.contains(acl))
                        .map(ClusterComparison::format)
                        .toList());
        var missing = expected.stream()
                .filter(acl -> !found.contains(acl))
                .sorted(Comparator.comparing(ClusterComparison::format))
                .toList();
        missing.forEach(acl -> general.add(new MirrorFinding(FindingKind.ACL, format(acl), "not on the target")));
        return missing;
    }

    private static String format(AclBinding acl) {
        return "%s %s from %s %s %s:%s:%s"
                .formatted(
                        acl.entry().permissionType(),
                        acl.entry().principal(),
                        acl.entry().host(),
                        acl.entry().operation(),
                        acl.pattern().resourceType(),
                        acl.pattern().patternType(),
                        acl.pattern().name());
    }

    private Collection<PartitionResult> compare(Queue<PartitionPair> pairs)
            throws InterruptedException, ExecutionException {
        Instant deadline = Instant.now().plus(scope.timeout());
        var compared = new ConcurrentLinkedQueue<PartitionResult>();
        Callable<Boolean> work = () -> {
            try (var reader = new PartitionPairReader(source, target, scope, deadline)) {
                for (var pair = pairs.poll(); pair != null; pair = pairs.poll()) {
                    compared.add(reader.compare(pair));
                }
            }
            return true;
        };
        try (var threads = Executors.newCachedThreadPool()) {
            for (var done : threads.invokeAll(Collections.nCopies(Math.min(scope.threads(), pairs.size()), work))) {
                done.get();
            }
        }
        return compared;
    }

    private ComparisonResult.Topic topic(
            String name, ClusterState from, ClusterState to, List<PartitionResult> partitions) {
        var findings = new ArrayList<MirrorFinding>();
        var missing = new TreeMap<String, String>();
        MirroredTopicConfig expected = requireNonNull(from.settings.get(name));
        MirroredTopicConfig found = to.settings.get(targetName(name));
        if (found == null) {
            findings.add(new MirrorFinding(FindingKind.TOPIC, name, "the target has no topic " + targetName(name)));
        } else if (from.partitions(name) != to.partitions(targetName(name))) {
            findings.add(new MirrorFinding(
                    FindingKind.TOPIC,
                    name,
                    "%s on the source, %d on the target"
                            .formatted(
                                    MirrorFinding.number(from.partitions(name), "partition"),
                                    to.partitions(targetName(name)))));
        }
        if (found != null && !scope.skipped().contains(ComparisonScope.Part.SETTINGS)) {
            missing.putAll(expected.changesFor(found, scope.ignoredSettings()));
            missing.forEach((key, value) -> findings.add(new MirrorFinding(
                    FindingKind.SETTING,
                    name,
                    "%s is %s on the source, %s on the target"
                            .formatted(key, value, found.values().get(key)))));
            List<String> unknown = expected.withoutCounterpartIn(found);
            if (!unknown.isEmpty()) {
                findings.add(new MirrorFinding(
                        FindingKind.LEFT_OUT,
                        name,
                        "configs that only one side supports: " + String.join(", ", unknown)));
            }
        }
        return new ComparisonResult.Topic(name, targetName(name), missing, findings, partitions);
    }

    private String targetName(String topic) {
        return scope.prefix() + topic;
    }

    private void noteSkipped(String subject, Collection<?> items) {
        if (!items.isEmpty()) {
            general.add(new MirrorFinding(
                    FindingKind.LEFT_OUT,
                    subject,
                    items.stream().map(Object::toString).sorted().collect(Collectors.joining(", "))));
        }
    }
}
