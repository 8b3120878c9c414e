package io.odradek.tools.mirror;

import io.odradek.tools.cli.TablePrinter;
import io.odradek.tools.mirror.compare.FindingKind;
import io.odradek.tools.mirror.compare.MirrorFinding;
import io.odradek.tools.mirror.read.ClusterComparison;
import io.odradek.tools.mirror.read.ClusterGroups;
import io.odradek.tools.mirror.read.ComparisonResult;
import io.odradek.tools.mirror.read.ComparisonScope;
import io.odradek.tools.mirror.read.MirrorCluster;
import io.odradek.tools.mirror.read.PartitionPair;
import io.odradek.tools.mirror.read.PartitionResult;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Prepares the target cluster for clients that switch to it, by copying what MirrorMaker replicates only approximately
 * or partially: committed offsets, topic configs and ACLs.
 */
final class ClientCutover implements SwitchOperation {
    private static final Set<FindingKind> FIXED_BY_CUTOVER =
            Set.of(FindingKind.POSITION, FindingKind.SETTING, FindingKind.ACL);
    private static final int ACLS_PER_REQUEST = 1_000;

    private final MirrorCluster source;
    private final MirrorCluster target;
    private final ComparisonScope scope;
    private final boolean rewind;
    private final ComparisonResult outcome;
    private final Set<String> groups = new TreeSet<>();

    ClientCutover(MirrorCluster source, MirrorCluster target, ComparisonScope scope, boolean rewind)
            throws InterruptedException, ExecutionException {
        this.source = source;
        this.target = target;
        this.scope = scope;
        this.rewind = rewind;
        this.outcome = ClusterComparison.of(source, target, scope);
        outcome.partitions()
                .forEach(p -> groups.addAll(p.pair().source().committedOffsets().keySet()));
    }

    @Override
    public List<MirrorFinding> blockers() {
        var blockers = new ArrayList<>(outcome.findings());
        blockers.removeIf(finding -> !finding.isFailure(scope.allowed()) || FIXED_BY_CUTOVER.contains(finding.kind()));
        if (!outcome.missingAcls().isEmpty() && target.acls().isEmpty()) {
            blockers.add(new MirrorFinding(
                    FindingKind.ACL,
                    target.toString(),
                    "has no authorizer; set authorizer.class.name there, or pass --skip acls"));
        }
        for (MirrorCluster side : List.of(source, target)) {
            new ClusterGroups(side)
                    .running(groups)
                    .forEach(group -> blockers.add(new MirrorFinding(
                            FindingKind.POSITION,
                            "group " + group,
                            "has members on %s; stop them first".formatted(side))));
        }
        if (!blockers.isEmpty()) {
            return blockers;
        }
        var now = new ClusterGroups(source).committedOffsets(groups);
        for (PartitionResult result : outcome.partitions()) {
            TopicPartition partition = result.pair().source().partition();
            for (String group : result.pair().source().committedOffsets().keySet()) {
                blocker(result, group, now.getOrDefault(partition, Map.of()))
                        .ifPresent(text -> blockers.add(new MirrorFinding(
                                FindingKind.POSITION, partition.toString(), "group " + group + " " + text)));
            }
        }
        return blockers;
    }

    private Optional<String> blocker(PartitionResult result, String group, Map<String, OffsetAndMetadata> now) {
        Long translatedOffset = result.translated().get(group);
        OffsetAndMetadata onTarget = result.pair().target().committedOffsets().get(group);
        if (!onSource(result, group).equals(now.get(group))) {
            return Optional.of("still commits on the source; stop its consumers first");
        }
        if (translatedOffset == null) {
            return Optional.of("is at a record that the target no longer has; let it consume further on the source");
        }
        if (onTarget != null && onTarget.offset() > translatedOffset && !rewind) {
            return Optional.of("is already at offset %d on the target; --rewind resets it to %d"
                    .formatted(onTarget.offset(), translatedOffset));
        }
        return Optional.empty();
    }

    @Override
    public void describe(PrintWriter out) {
        var rows = new ArrayList<List<String>>();
        for (PartitionResult result : outcome.partitions()) {
            TopicPartition partition = result.pair().target().partition();
            result.translated()
                    .forEach((group, offset) -> rows.add(List.of(
                            group,
                            partition.topic(),
                            "" + partition.partition(),
                            "" + onSource(result, group).offset(),
                            "" + offset)));
        }
        rows.sort(Comparator.comparing(List::getFirst));
        TablePrinter.print(out, List.of("GROUP", "TOPIC", "PARTITION", "SOURCE-OFFSET", "TARGET-OFFSET"), rows);
        VerificationReport.section(
                out,
                "To be copied from the source",
                outcome.findings().stream()
                        .filter(f -> f.kind() == FindingKind.SETTING || f.kind() == FindingKind.ACL)
                        .toList());
        // Among them is schema validation, which a broker lists only for the topics that have it.
        VerificationReport.section(
                out,
                "Not copied; set those that you need once the mirror has finished the topic",
                outcome.topics().stream()
                        .flatMap(topic -> topic.topicFindings().stream())
                        .filter(f -> f.kind() == FindingKind.LEFT_OUT)
                        .toList());
        VerificationReport.section(
                out,
                "Left unchanged",
                outcome.findings().stream()
                        .filter(f -> f.kind() == FindingKind.POSITION && f.sourceOffset() == null)
                        .toList());
        var ends = outcome.partitions().stream()
                .map(p -> p.pair().source())
                .collect(Collectors.toMap(PartitionPair.PartitionState::partition, PartitionPair.PartitionState::end));
        var now = source.ends(ends.keySet());
        warn(
                out,
                "Still receiving records on the source, so do not start producers on the target",
                ends.keySet().stream().filter(p -> !Objects.equals(ends.get(p), now.get(p))));
        warn(
                out,
                "These groups also have committed offsets in topics that --topic excludes",
                new ClusterGroups(source)
                        .committedOffsets(groups).keySet().stream().filter(p -> !ends.containsKey(p)));
    }

    private static void warn(PrintWriter out, String warning, Stream<TopicPartition> partitions) {
        String topics =
                partitions.map(TopicPartition::topic).distinct().sorted().collect(Collectors.joining(", "));
        if (!topics.isEmpty()) {
            out.printf("%n%s: %s%n", warning, topics);
        }
    }

    @Override
    public void execute() {
        outcome.topics().stream()
                .filter(topic -> !topic.configChanges().isEmpty())
                .forEach(this::configure);
        var positions = new TreeMap<String, Map<TopicPartition, OffsetAndMetadata>>();
        for (PartitionResult result : outcome.partitions()) {
            // Omit the leader epoch, which is meaningless in another cluster.
            result.translated()
                    .forEach((group, offset) -> positions
                            .computeIfAbsent(group, _ -> new HashMap<>())
                            .put(
                                    result.pair().target().partition(),
                                    new OffsetAndMetadata(
                                            offset, onSource(result, group).metadata())));
        }
        positions.forEach((group, offsets) -> target.await(
                "commit for group " + group,
                target.admin().alterConsumerGroupOffsets(group, offsets).all()));
        // Create ACLs last, because they may take permissions away from this user.
        outcome.missingAcls().stream()
                .gather(Gatherers.windowFixed(ACLS_PER_REQUEST))
                .forEach(acls -> target.await(
                        "create ACLs", target.admin().createAcls(acls).all()));
    }

    private void configure(ComparisonResult.Topic topic) {
        Collection<AlterConfigOp> changes = topic.configChanges().entrySet().stream()
                .map(e -> new AlterConfigOp(new ConfigEntry(e.getKey(), e.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        target.await(
                "set %s of %s (use that cluster's kafka-configs.sh, or --ignore-setting)"
                        .formatted(topic.configChanges(), topic.targetName()),
                target.admin()
                        .incrementalAlterConfigs(
                                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic.targetName()), changes))
                        .all());
    }

    private static OffsetAndMetadata onSource(PartitionResult result, String group) {
        return Objects.requireNonNull(result.pair().source().committedOffsets().get(group));
    }
}
