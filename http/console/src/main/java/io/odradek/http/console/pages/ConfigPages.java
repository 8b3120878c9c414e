package io.odradek.http.console.pages;

import static java.util.Objects.requireNonNull;

import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.HttpError;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;

/** The web console's handlers for broker, topic and group configs, with the source and documentation of each value. */
public final class ConfigPages {
    private ConfigPages() {}

    /** A broker resource with an empty name means the cluster-wide defaults. */
    static ConfigResource resource(RequestParams params) {
        var type = params.choice("type", ConfigResource.Type.class);
        if (type == ConfigResource.Type.BROKER) {
            return new ConfigResource(type, params.has("name") ? String.valueOf(params.index("name")) : "");
        }
        return new ConfigResource(type, params.name("name"));
    }

    /** Lists overridden configs before defaults. */
    public static Object list(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        ConfigResource resource = resource(params);
        if (resource.type() == ConfigResource.Type.BROKER
                && !resource.isDefault()
                && !context.clientPool()
                        .use(link -> ClusterLayout.read(link, List.of()))
                        .brokers()
                        .containsKey(params.index("name"))) {
            throw new HttpError(
                    404,
                    "Broker %s is not running, so its configs cannot be described: choose another broker."
                            .formatted(resource.name()));
        }
        var options = new DescribeConfigsOptions().includeDocumentation(true).includeSynonyms(true);
        var entries = requireNonNull(context.admin()
                        .describeConfigs(List.of(resource), options)
                        .all()
                        .get()
                        .get(resource))
                .entries()
                .stream()
                .sorted(Comparator.comparing(ConfigEntry::isDefault).thenComparing(ConfigEntry::name));
        return ListPage.of(entries, e -> e.name() + " " + Objects.toString(e.documentation(), ""), params)
                .map(ConfigPages::row);
    }

    private static Row row(ConfigEntry entry) {
        return new Row(
                entry.name(),
                entry.value(),
                entry.source(),
                entry.documentation(),
                entry.isSensitive(),
                entry.isReadOnly(),
                entry.synonyms().stream()
                        .map(s -> new Synonym(s.name(), s.value(), s.source()))
                        .toList());
    }

    public static Object alter(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        var change = params.flag("remove")
                ? new AlterConfigOp(new ConfigEntry(params.name("key"), ""), AlterConfigOp.OpType.DELETE)
                : new AlterConfigOp(
                        new ConfigEntry(params.name("key"), params.text("value")), AlterConfigOp.OpType.SET);
        context.admin()
                .incrementalAlterConfigs(Map.of(resource(params), List.of(change)))
                .all()
                .get();
        return Map.of();
    }

    record Synonym(String name, String value, ConfigEntry.ConfigSource source) {}

    record Row(
            String name,
            String value,
            ConfigEntry.ConfigSource source,
            String meaning,
            boolean sensitive,
            boolean readOnly,
            List<Synonym> synonyms) {}
}
