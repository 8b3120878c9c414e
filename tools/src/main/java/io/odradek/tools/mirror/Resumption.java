package io.odradek.tools.mirror;

import io.odradek.tools.cli.Json;
import io.odradek.tools.cli.Table;
import io.odradek.tools.mirror.compare.Finding;
import io.odradek.tools.mirror.compare.Kind;
import io.odradek.tools.mirror.read.Compared;
import io.odradek.tools.mirror.read.Groups;
import io.odradek.tools.mirror.read.Outcome;
import io.odradek.tools.mirror.read.Scope;
import io.odradek.tools.mirror.read.Side;
import io.odradek.tools.mirror.read.Survey;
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

/** Tells MirrorMaker what a target has already, so that a mirror back to the old cluster copies only what is new. */
final class Resumption implements Change {
    /** Connect's default. */
    private static final int PARTITIONS = 25;

    private final Side source;
    private final Side target;
    private final Flow flow;
    private final Set<Kind> allowed = EnumSet.of(Kind.BEHIND, Kind.APPENDED, Kind.TOPIC);
    private final Outcome outcome;

    Resumption(Side source, Side target, Scope given, Flow flow) throws InterruptedException, ExecutionException {
        this.source = source;
        this.target = target;
        this.flow = flow;
        allowed.addAll(given.allowed());
        this.outcome = Survey.of(
                source,
                target,
                new Scope(
                        given.topics(),
                        null,
                        given.prefix(),
                        EnumSet.allOf(Scope.Part.class),
                        Set.of(),
                        allowed,
                        given.isolation(),
                        given.patience(),
                        given.depth(),
                        given.threads(),
                        given.workDir()));
    }

    @Override
    public List<Finding> obstacles() {
        var obstacles = new ArrayList<>(outcome.findings());
        obstacles.removeIf(finding -> !finding.counts(allowed));
        running(flow, target).ifPresent(obstacles::add);
        running(flow.reverse(), source).ifPresent(obstacles::add);
        return obstacles;
    }

    private static Optional<Finding> running(Flow flow, Side itsTarget) {
        return new Groups(itsTarget)
                .workers()
                .filter(groups -> groups.contains(flow.group()))
                .map(_ -> new Finding(
                        Kind.POSITION,
                        "MirrorMaker " + flow,
                        "has workers on %s; stop them first".formatted(itsTarget)));
    }

    @Override
    public void describe(PrintWriter out) {
        Table.print(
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
        if (new Groups(source).workers().isEmpty()
                || new Groups(target).workers().isEmpty()) {
            out.printf(
                    "%nOld brokers do not tell whether MirrorMaker runs: neither %s nor %s may.%n",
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
            var wanted = new NewTopic(topic, PARTITIONS, (short) Math.min(3, brokers))
                    .configs(Map.of("cleanup.policy", "compact"));
            target.await(
                    "create " + topic,
                    target.admin().createTopics(List.of(wanted)).all());
        }
        Properties settings = target.properties();
        // Repeats do no harm here, and old message formats know no idempotence.
        settings.put("enable.idempotence", "false");
        settings.put("acks", "all");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            var sent = outcome.partitions().stream()
                    .map(compared -> producer.send(note(compared)))
                    .toList();
            sent.forEach(answer -> target.await("write to " + topic, answer));
        }
    }

    /** Connect looks a key up by its bytes, so the order of the names counts. */
    private ProducerRecord<String, String> note(Compared compared) {
        TopicPartition partition = compared.pair().source().partition();
        var place =
                Json.object("cluster", flow.source(), "partition", partition.partition(), "topic", partition.topic());
        OptionalLong last = compared.lastCopied();
        return new ProducerRecord<>(
                flow.offsetsTopic(),
                Json.write(List.of("MirrorSourceConnector", place)),
                last.isEmpty() ? null : Json.write(Json.object("offset", last.getAsLong())));
    }
}
