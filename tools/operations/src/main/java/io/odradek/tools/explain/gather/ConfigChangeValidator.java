package io.odradek.tools.explain.gather;

import io.odradek.tools.cli.Launcher;
import io.odradek.tools.explain.facts.ProposedConfigChange;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;

/** Asks the cluster to validate a config change without applying it. */
record ConfigChangeValidator(Admin admin, HedgedAdminCalls calls) {

    /**
     * @param someBroker the broker to describe when the cluster-wide defaults are changed
     */
    ProposedConfigChange validate(ConfigResource resource, Map<String, String> requested, int someBroker) {
        ConfigResource shown = resource.type() == ConfigResource.Type.BROKER && resource.isDefault()
                ? NodeFactSource.resource(someBroker)
                : resource;
        Map<ConfigResource, Config> described = calls.each(
                "the current values (DescribeConfigs)",
                Set.of(shown),
                (keys, ms) -> admin.describeConfigs(
                                keys,
                                new DescribeConfigsOptions()
                                        .includeDocumentation(true)
                                        .timeoutMs(ms))
                        .values()::get);
        Map<String, ProposedConfigChange.KeyInfo> keys = described.values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> requested.containsKey(entry.name()))
                .collect(Collectors.toMap(
                        ConfigEntry::name,
                        entry -> new ProposedConfigChange.KeyInfo(
                                Objects.toString(entry.value(), ""),
                                entry.isReadOnly(),
                                entry.isSensitive(),
                                Objects.toString(entry.documentation(), ""))));
        Collection<AlterConfigOp> operations = requested.entrySet().stream()
                .map(one -> new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        String what = "whether the cluster accepts the change (AlterConfigs)";
        Throwable failure = calls.attempt(
                        Set.of(what),
                        HedgedAdminCalls.single(ms -> admin.incrementalAlterConfigs(
                                        Map.of(resource, operations),
                                        new AlterConfigsOptions()
                                                .validateOnly(true)
                                                .timeoutMs(ms))
                                .all()))
                .failures()
                .get(what);
        if (failure instanceof TimeoutException || failure instanceof AuthorizationException) {
            calls.recordMissing(what, failure);
            return new ProposedConfigChange(resource, requested, keys, false, null);
        }
        return new ProposedConfigChange(
                resource, requested, keys, failure == null, failure == null ? null : Launcher.errorMessage(failure));
    }
}
