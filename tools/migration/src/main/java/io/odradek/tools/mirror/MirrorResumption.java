package io.odradek.tools.mirror;

import io.odradek.tools.cli.Json;
import io.odradek.tools.cli.TablePrinter;
import io.odradek.tools.mirror.compare.FindingKind;
import io.odradek.tools.mirror.compare.MirrorFinding;
import io.odradek.tools.mirror.read.ClusterComparison;
import io.odradek.tools.mirror.read.ClusterGroups;
import io.odradek.tools.mirror.read.ComparisonResult;
import io.odradek.tools.mirror.read.ComparisonScope;
import io.odradek.tools.mirror.read.MirrorCluster;
import io.odradek.tools.mirror.read.PartitionResult;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes MirrorMaker's source offsets for the records that a target already has, so that mirroring back to the old
 * cluster copies only new records.
 */
final class MirrorResumption implements SwitchOperation {
    /** Kafka Connect's default partition count for its offsets topic. */
    private static final int PARTITIONS = 25;

    private final MirrorCluster source;
    private final MirrorCluster target;
    private final MirrorFlow flow;
    private final Set<FindingKind> allowed = EnumSet.of(FindingKind.BEHIND, FindingKind.APPENDED, FindingKind.TOPIC);
    private final ComparisonResult outcome;

    MirrorResumption(MirrorCluster source, MirrorCluster target, ComparisonScope given, MirrorFlow flow)
            throws InterruptedException, ExecutionException {
        this.source = source;
        this.target = target;
        this.flow = flow;
        allowed.addAll(given.allowed());
        this.outcome = ClusterComparison.of(
                source,
                target,
                new ComparisonScope(
                        given.topics(),
                        null,
                        given.prefix(),
                        EnumSet.allOf(ComparisonScope.Part.class),
                        Set.of(),
                        allowed,
                        given.isolation(),
                        given.timeout(),
                        given.depth(),
                        given.threads(),
                        given.workDir()));
    }

    @Override
    public List<MirrorFinding> blockers() {
        var blockers = new ArrayList<>(outcome.findings());
        blockers.removeIf(finding -> !finding.isFailure(allowed));
        running(flow, target).ifPresent(blockers::add);
        running(flow.reverse(), source).ifPresent(blockers::add);
        return blockers;
    }

    private static Optional<MirrorFinding> running(MirrorFlow flow, MirrorCluster flowTarget) {
        return new ClusterGroups(flowTarget)
                .workers()
                .filter(groups -> groups.contains(flow.group()))
                .map(_ -> new MirrorFinding(
                        FindingKind.POSITION,
                        "MirrorMaker " + flow,
                        "has workers on %s; stop them first".formatted(flowTarget)));
    }

    @Override
    public void describe(PrintWriter out) {
        TablePrinter.print(
                out,
                List.of("TOPIC", "PARTITION", "COPY-FROM", "SOURCE-END"),
                outcome.partitions().stream()
                        .map(compared -> {
                            var half = compared.pair().source();
                            long from = compared.lastCopied()
                                            .orElse(compared.source().start() - 1)
                                    + 1;
                            return List.of(
                                    half.partition().topic(),
                                    "" + half.partition().partition(),
                                    "" + from,
                                    "" + half.end());
                        })
                        .toList());
        if (new ClusterGroups(source).workers().isEmpty()
                || new ClusterGroups(target).workers().isEmpty()) {
            out.printf(
                    "%nOld brokers do not report whether MirrorMaker is running: make sure that neither"
                            + " %s nor %s is.%n",
                    flow, flow.reverse());
        }
    }

    @Override
    public void execute() {
        String topic = flow.offsetsTopic();
        if (!target.topics().contains(topic)) {
            int brokers = target.await(
                            "count brokers", target.admin().describeCluster().nodes())
                    .size();
            var newTopic = new NewTopic(topic, PARTITIONS, (short) Math.min(3, brokers))
                    .configs(Map.of("cleanup.policy", "compact"));
            target.await(
                    "create " + topic,
                    target.admin().createTopics(List.of(newTopic)).all());
        }
        Properties settings = target.properties();
        // Duplicates are harmless here, and old message formats do not support idempotence.
        settings.put("enable.idempotence", "false");
        settings.put("acks", "all");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            var sent = outcome.partitions().stream()
                    .map(compared -> producer.send(offsetRecord(compared)))
                    .toList();
            sent.forEach(future -> target.await("write to " + topic, future));
        }
    }

    /** Connect compares keys as bytes, so the order of the JSON fields matters. */
    private ProducerRecord<String, String> offsetRecord(PartitionResult result) {
        TopicPartition partition = result.pair().source().partition();
        var sourcePartition =
                Json.object("cluster", flow.source(), "partition", partition.partition(), "topic", partition.topic());
        OptionalLong last = result.lastCopied();
        return new ProducerRecord<>(
                flow.offsetsTopic(),
                Json.write(List.of("MirrorSourceConnector", sourcePartition)),
                last.isEmpty() ? null : Json.write(Json.object("offset", last.getAsLong())));
    }
}
