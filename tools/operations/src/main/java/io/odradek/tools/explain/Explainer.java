package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.DeletedTopicFacts;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.facts.ProposedConfigChange;
import io.odradek.tools.explain.facts.TableFacts;
import io.odradek.tools.explain.gather.DiagnosisTiming;
import io.odradek.tools.explain.gather.FactCollector;
import io.odradek.tools.state.PartitionView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of {@code kafka-explain.sh} and of the console's Explain page: diagnoses a cluster without changing
 * it. Each method blocks for a few seconds; an unresponsive cluster yields a finding, not an exception. An interrupt
 * ends a call with the client library's {@code InterruptException}. Thread-safe: calls share only the admin client.
 */
public final class Explainer {
    private final Admin admin;
    private final DiagnosisTiming timing;
    private final List<Node> knownBrokers;
    private final Map<String, ?> clientConfig;
    private final Function<String, SuggestedCommands> commands;

    /**
     * Suggested commands are relative to the distribution's directory and name a broker that responded. The caller
     * closes the client.
     *
     * @param commandConfig the file that suggested commands pass as {@code --command-config}, or null if they need none
     * @param clientSettings those of the admin client
     */
    public Explainer(Admin admin, @Nullable String commandConfig, Map<String, ?> clientSettings) {
        this(
                admin,
                DiagnosisTiming.DEFAULT,
                List.of(),
                clientSettings,
                bootstrapAddress -> new SuggestedCommands("bin", bootstrapAddress, commandConfig));
    }

    /**
     * @param commands builds suggested commands for the address of a broker that responded
     */
    Explainer(
            Admin admin,
            DiagnosisTiming timing,
            List<Node> knownBrokers,
            Map<String, ?> clientConfig,
            Function<String, SuggestedCommands> commands) {
        this.admin = admin;
        this.timing = timing;
        this.knownBrokers = List.copyOf(knownBrokers);
        this.clientConfig = clientConfig;
        this.commands = commands;
    }

    /** A healthy cluster has no warnings or problems. */
    public Explanation cluster() {
        return explain("Is anything wrong with the cluster?", (survey, next) -> {
            var mirrors = new MirrorRules(survey.mirrors(List.of()), next);
            TableFacts tables = survey.tables("");
            ClusterFacts facts = survey.cluster(tables.groups());
            var diagnosis = new DiagnosisRules(facts, survey.withAges(tables, facts), next);
            Set<String> topics =
                    facts.partitions().stream().map(PartitionView::topic).collect(Collectors.toSet());
            return rules(survey.deletedTopics(topics, null), next)
                    .addToCluster(mirrors.addToCluster(diagnosis.cluster()));
        });
    }

    public Explanation topic(String topic) {
        return partitions("topic " + topic, topic, _ -> true);
    }

    public Explanation partition(String topic, int partition) {
        return partitions("partition " + topic + "-" + partition, topic, index -> index == partition);
    }

    /** Stopping the nodes is safe unless the severity is {@link Severity#PROBLEM}. */
    public Explanation stop(Set<Integer> nodes) {
        return explain(
                "Is it safe to stop " + FindingFormat.ids("node", nodes) + " now?",
                (survey, next) -> new DiagnosisRules(survey.stop(nodes), next).stop(nodes));
    }

    public Explanation group(String group) {
        return explain("Is group " + group + " making progress?", (survey, next) -> {
            TableFacts tables = survey.tables("").ofGroup(group);
            ClusterFacts facts = survey.group(group);
            GroupFacts found = facts.after().groups().get(group);
            return rules(survey.deletedTopics(found == null ? Set.of() : found.topics(), group), next)
                    .addToGroup(new DiagnosisRules(facts, survey.withAges(tables, facts), next).group(group));
        });
    }

    public Explanation addresses() {
        return explain(
                "Which addresses do brokers advertise, and are they reachable from here?",
                (survey, next) -> new DiagnosisRules(survey.nodes(), next).addresses(survey.listeners()));
    }

    /**
     * Predicts the effect of setting these keys. A broker resource with an empty name means the cluster-wide defaults.
     */
    public Explanation config(ConfigResource resource, Map<String, String> changes) {
        return explain(
                "What would changing %s of %s do?"
                        .formatted(
                                FindingFormat.all(new TreeSet<>(changes.keySet())),
                                ConfigChangeRules.subject(resource)),
                (survey, next) -> {
                    ProposedConfigChange change = survey.validate(resource, changes);
                    return new DiagnosisRules(survey.affectedBy(change), next).config(change);
                });
    }

    private Explanation partitions(String subject, String topic, Predicate<Integer> wanted) {
        return explain("Is anything wrong with " + subject + "?", (survey, next) -> {
            var mirrors = new MirrorRules(survey.mirrors(List.of(topic)), next);
            TableFacts tables = topic.isEmpty() ? TableFacts.NONE : survey.tables(topic);
            ClusterFacts facts = survey.topic(topic, one -> wanted.test(one.id().partition()), tables.groups());
            var diagnosis = new DiagnosisRules(facts, survey.withAges(tables, facts), next);
            List<Finding> findings = mirrors.addToTopic(diagnosis.topic(subject), topic, wanted);
            return rules(survey.deletedTopics(Set.of(topic), null), next).addToTopic(findings);
        });
    }

    private static DeletedTopicRules rules(DeletedTopicFacts facts, SuggestedCommands next) {
        return new DeletedTopicRules(facts, System.currentTimeMillis(), next);
    }

    private Explanation explain(String question, BiFunction<FactCollector, SuggestedCommands, List<Finding>> findings) {
        FactCollector collector = new FactCollector(admin, timing, knownBrokers, clientConfig);
        Optional<NodeAddress> bootstrapAddress = collector.responsiveAddress();
        SuggestedCommands next =
                commands.apply(bootstrapAddress.map(NodeAddress::toString).orElse("HOST:PORT"));
        return Explanation.of(
                question,
                bootstrapAddress.isPresent()
                        ? findings.apply(collector, next)
                        : new DiagnosisRules(collector.nodes(), next).unreachable());
    }
}
