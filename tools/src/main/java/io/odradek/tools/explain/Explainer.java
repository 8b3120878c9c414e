package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.Address;
import io.odradek.tools.explain.facts.Change;
import io.odradek.tools.explain.facts.Partition;
import io.odradek.tools.explain.gather.Survey;
import io.odradek.tools.explain.gather.Timing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * Thread-safe: questions share nothing but the admin client. Answers questions about a cluster, and changes nothing in it.
 * Each method blocks for some seconds; a cluster that does not answer is a finding, not an exception. An interrupt ends a
 * question with the client library's {@code InterruptException}.
 */
public final class Explainer {
    private final Admin admin;
    private final Timing timing;
    private final List<Node> told;
    private final Function<String, Commands> commands;

    /** Its commands are for the folder of the distribution, and name a broker that answered. The caller closes the client. */
    public Explainer(Admin admin) {
        this(admin, null);
    }

    /** @param commandConfig the file that its commands name after {@code --command-config}, if they need one */
    public Explainer(Admin admin, @Nullable String commandConfig) {
        this(admin, Timing.DEFAULT, List.of(), entrance -> new Commands("bin", entrance, commandConfig));
    }

    /** @param commands for the address of a broker that answered */
    Explainer(Admin admin, Timing timing, List<Node> told, Function<String, Commands> commands) {
        this.admin = admin;
        this.timing = timing;
        this.told = List.copyOf(told);
        this.commands = commands;
    }

    /** A healthy cluster has no findings. */
    public Explanation cluster() {
        return answer("Is anything wrong with the cluster?", (survey, next) -> {
            boolean securityLegacy = survey.isSecurityLegacy();
            return new Answers(survey.cluster(), next).cluster(securityLegacy);
        });
    }

    public Explanation topic(String topic) {
        return partitions("topic " + topic, topic, _ -> true);
    }

    public Explanation partition(String topic, int partition) {
        return partitions(
                "partition " + topic + "-" + partition, topic, one -> one.id().partition() == partition);
    }

    /** It is safe unless the severity is {@link Severity#PROBLEM}. */
    public Explanation stop(Set<Integer> nodes) {
        return answer(
                "Is it safe to stop " + Words.ids("node", nodes) + " now?",
                (survey, next) -> new Answers(survey.stop(nodes), next).stop(nodes));
    }

    public Explanation group(String group) {
        return answer(
                "Does group " + group + " move?",
                (survey, next) -> new Answers(survey.group(group), next).group(group));
    }

    public Explanation addresses() {
        return answer(
                "Which addresses are clients told, and do they work from here?",
                (survey, next) -> new Answers(survey.nodes(), next).addresses(survey.listeners()));
    }

    /** What setting these keys would do. A broker without a name stands for the defaults of all. */
    public Explanation config(ConfigResource resource, Map<String, String> changes) {
        return answer(
                "What would changing %s of %s do?"
                        .formatted(Words.all(new TreeSet<>(changes.keySet())), ChangeRules.subject(resource)),
                (survey, next) -> {
                    Change change = survey.validate(resource, changes);
                    return new Answers(survey.reachOf(change), next).config(change);
                });
    }

    private Explanation partitions(String subject, String topic, Predicate<Partition> wanted) {
        return answer(
                "Is anything wrong with " + subject + "?",
                (survey, next) -> new Answers(survey.topic(topic, wanted), next).topic(subject));
    }

    private Explanation answer(String question, BiFunction<Survey, Commands, List<Finding>> findings) {
        Survey survey = new Survey(admin, timing, told);
        Optional<Address> entrance = survey.entrance();
        Commands next = commands.apply(entrance.map(Address::toString).orElse("HOST:PORT"));
        return Explanation.of(
                question,
                entrance.isPresent() ? findings.apply(survey, next) : new Answers(survey.nodes(), next).unreachable());
    }
}
