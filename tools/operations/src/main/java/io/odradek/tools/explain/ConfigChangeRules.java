package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.ProposedConfigChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;

/** Predicts whether a config change would be accepted, and when it would take effect. Pure. */
record ConfigChangeRules(ClusterFacts facts, SuggestedCommands commands, ProposedConfigChange change) {

    static String subject(ConfigResource resource) {
        return isBrokerDefault(resource) ? "all brokers" : kind(resource) + " " + resource.name();
    }

    static boolean isBrokerDefault(ConfigResource resource) {
        return resource.type() == ConfigResource.Type.BROKER && resource.isDefault();
    }

    static String kind(ConfigResource resource) {
        return resource.type().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        List<String> readOnly = new ArrayList<>();
        new TreeMap<>(change.keys()).forEach((name, key) -> {
            if (key.documentation().startsWith("No effect")) {
                findings.add(Finding.warning(
                        "no-effect", name + " is ignored by Odradek. " + key.documentation(), "Omit it."));
            } else if (key.readOnly()) {
                readOnly.add(name);
            } else if (change.refusal() == null) {
                findings.add(Finding.ok("config-value", transition(name, key)));
            }
        });
        String refusal = change.refusal();
        if (!readOnly.isEmpty()) {
            Object broker = change.resource().isDefault()
                    ? facts.brokers().getFirst().id()
                    : change.resource().name();
            findings.add(Finding.problem(
                    "needs-restart",
                    "A running broker cannot change %s: it is only read at startup."
                            .formatted(FindingFormat.all(readOnly)),
                    "Set it in server.properties and restart the nodes one at a time, each when this"
                            + " command reports that it is safe:",
                    commands.explain("--stop ?", broker)));
        } else if (refusal != null) {
            findings.add(Finding.problem(
                    "config-refused",
                    "The change would be rejected: " + FindingFormat.withFullStop(refusal),
                    "Correct the name, key or value. This lists the keys and their values:",
                    commands.describeConfigs(change.resource())));
        } else {
            findings.addAll(new ConfigImpactRules(facts, commands, change).findings());
            findings.addAll(new TieringImpactRules(facts, commands, change).findings());
            if (change.accepted()) {
                findings.add(accepted(findings));
            }
        }
        return findings;
    }

    private String transition(String name, ProposedConfigChange.KeyInfo keyInfo) {
        String value = change.requested().getOrDefault(name, "");
        String step = value.equals(keyInfo.value())
                ? "is '%s' already".formatted(value)
                : "would go from %s to '%s'"
                        .formatted(keyInfo.value().isEmpty() ? "no value" : "'" + keyInfo.value() + "'", value);
        return "%s %s. %s"
                .formatted(name, keyInfo.secret() ? "would get a new secret value" : step, keyInfo.documentation())
                .strip();
    }

    private Finding accepted(List<Finding> impacts) {
        String text =
                "The cluster would accept the change, and apply it at once, without a restart.%s Nothing has been changed."
                        .formatted(
                                change.resource().type() == ConfigResource.Type.BROKER && change.concernsTopics()
                                        ? " Topics that override the value keep their own."
                                        : "");
        // A key that the cluster does not describe may be a secret, too.
        boolean printable = change.keys().size() == change.requested().size()
                && change.keys().values().stream().noneMatch(ProposedConfigChange.KeyInfo::secret)
                && change.requested().values().stream().noneMatch(value -> value.contains("]"));
        String command = commands.apply(change);
        return printable
                ? DestructiveAdvice.requestedChange(impacts, command)
                        .map(advice -> Finding.ok("config-accepted", text).with(Optional.of(advice)))
                        .orElseGet(() -> Finding.ok("config-accepted", text, "To make the change:", command))
                : Finding.ok(
                        "config-accepted",
                        text,
                        "Put the values in a file, and pass it to kafka-configs.sh --alter --add-config-file.");
    }
}
