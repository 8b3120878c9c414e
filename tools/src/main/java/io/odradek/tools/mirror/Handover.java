package io.odradek.tools.mirror;

import io.odradek.tools.cli.Table;
import io.odradek.tools.mirror.compare.Finding;
import io.odradek.tools.mirror.compare.Kind;
import io.odradek.tools.mirror.read.Compared;
import io.odradek.tools.mirror.read.Groups;
import io.odradek.tools.mirror.read.Outcome;
import io.odradek.tools.mirror.read.PartitionPair;
import io.odradek.tools.mirror.read.Scope;
import io.odradek.tools.mirror.read.Side;
import io.odradek.tools.mirror.read.Survey;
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

/** Gives the target what MirrorMaker carries over only roughly or in part: positions, settings, ACLs. */
final class Handover implements Change {
    private static final Set<Kind> MENDED = Set.of(Kind.POSITION, Kind.SETTING, Kind.ACL);
    private static final int ACLS_AT_ONCE = 1_000;

    private final Side source;
    private final Side target;
    private final Scope scope;
    private final boolean rewind;
    private final Outcome outcome;
    private final Set<String> groups = new TreeSet<>();

    Handover(Side source, Side target, Scope scope, boolean rewind) throws InterruptedException, ExecutionException {
        this.source = source;
        this.target = target;
        this.scope = scope;
        this.rewind = rewind;
        this.outcome = Survey.of(source, target, scope);
        outcome.partitions()
                .forEach(p -> groups.addAll(p.pair().source().positions().keySet()));
    }

    @Override
    public List<Finding> obstacles() {
        var obstacles = new ArrayList<>(outcome.findings());
        obstacles.removeIf(finding -> !finding.counts(scope.allowed()) || MENDED.contains(finding.kind()));
        if (!outcome.lackingAcls().isEmpty() && target.acls().isEmpty()) {
            obstacles.add(new Finding(
                    Kind.ACL,
                    target.toString(),
                    "takes no ACLs; set authorizer.class.name there, or give --skip acls"));
        }
        for (Side side : List.of(source, target)) {
            new Groups(side)
                    .running(groups)
                    .forEach(group -> obstacles.add(new Finding(
                            Kind.POSITION, "group " + group, "has members on %s; stop them first".formatted(side))));
        }
        if (!obstacles.isEmpty()) {
            return obstacles;
        }
        var now = new Groups(source).positions(groups);
        for (Compared compared : outcome.partitions()) {
            TopicPartition partition = compared.pair().source().partition();
            for (String group : compared.pair().source().positions().keySet()) {
                obstacle(compared, group, now.getOrDefault(partition, Map.of()))
                        .ifPresent(text -> obstacles.add(
                                new Finding(Kind.POSITION, partition.toString(), "group " + group + " " + text)));
            }
        }
        return obstacles;
    }

    private Optional<String> obstacle(Compared compared, String group, Map<String, OffsetAndMetadata> now) {
        Long right = compared.translated().get(group);
        OffsetAndMetadata there = compared.pair().target().positions().get(group);
        if (!onSource(compared, group).equals(now.get(group))) {
            return Optional.of("still commits on the source; stop its consumers first");
        }
        if (right == null) {
            return Optional.of("is at a record that the target no longer has; let it read on at the source");
        }
        if (there != null && there.offset() > right && !rewind) {
            return Optional.of("has come to offset %d on the target; --rewind sets it back to %d"
                    .formatted(there.offset(), right));
        }
        return Optional.empty();
    }

    @Override
    public void describe(PrintWriter out) {
        var rows = new ArrayList<List<String>>();
        for (Compared compared : outcome.partitions()) {
            TopicPartition partition = compared.pair().target().partition();
            compared.translated()
                    .forEach((group, offset) -> rows.add(List.of(
                            group,
                            partition.topic(),
                            "" + partition.partition(),
                            "" + onSource(compared, group).offset(),
                            "" + offset)));
        }
        rows.sort(Comparator.comparing(List::getFirst));
        Table.print(out, List.of("GROUP", "TOPIC", "PARTITION", "SOURCE-OFFSET", "TARGET-OFFSET"), rows);
        Report.section(
                out,
                "To be taken from the source",
                outcome.findings().stream()
                        .filter(f -> f.kind() == Kind.SETTING || f.kind() == Kind.ACL)
                        .toList());
        Report.section(
                out,
                "Left as they are",
                outcome.findings().stream()
                        .filter(f -> f.kind() == Kind.POSITION && f.sourceOffset() == null)
                        .toList());
        var ends = outcome.partitions().stream()
                .map(p -> p.pair().source())
                .collect(Collectors.toMap(PartitionPair.Half::partition, PartitionPair.Half::end));
        var now = source.ends(ends.keySet());
        warn(
                out,
                "Still written on the source, so start no producer on the target",
                ends.keySet().stream().filter(p -> !Objects.equals(ends.get(p), now.get(p))));
        warn(
                out,
                "These groups also have positions that --topic leaves out",
                new Groups(source).positions(groups).keySet().stream().filter(p -> !ends.containsKey(p)));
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
                .filter(topic -> !topic.lackingSettings().isEmpty())
                .forEach(this::configure);
        var positions = new TreeMap<String, Map<TopicPartition, OffsetAndMetadata>>();
        for (Compared compared : outcome.partitions()) {
            // Without the leader epoch, which means nothing in another cluster.
            compared.translated()
                    .forEach((group, offset) -> positions
                            .computeIfAbsent(group, _ -> new HashMap<>())
                            .put(
                                    compared.pair().target().partition(),
                                    new OffsetAndMetadata(
                                            offset, onSource(compared, group).metadata())));
        }
        positions.forEach((group, offsets) -> target.await(
                "commit for group " + group,
                target.admin().alterConsumerGroupOffsets(group, offsets).all()));
        // Last, for they may take rights from this user.
        outcome.lackingAcls().stream()
                .gather(Gatherers.windowFixed(ACLS_AT_ONCE))
                .forEach(acls -> target.await(
                        "create ACLs", target.admin().createAcls(acls).all()));
    }

    private void configure(Outcome.Topic topic) {
        Collection<AlterConfigOp> changes = topic.lackingSettings().entrySet().stream()
                .map(e -> new AlterConfigOp(new ConfigEntry(e.getKey(), e.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        target.await(
                "set %s of %s (use that cluster's kafka-configs.sh, or --ignore-setting)"
                        .formatted(topic.lackingSettings(), topic.targetName()),
                target.admin()
                        .incrementalAlterConfigs(
                                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic.targetName()), changes))
                        .all());
    }

    private static OffsetAndMetadata onSource(Compared compared, String group) {
        return Objects.requireNonNull(compared.pair().source().positions().get(group));
    }
}
