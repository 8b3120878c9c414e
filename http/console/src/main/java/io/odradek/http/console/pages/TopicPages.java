package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;
import static io.odradek.tools.cli.Json.object;

import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.IntegrityReport;
import io.odradek.http.console.client.LoadSample;
import io.odradek.http.console.client.OffsetLookup;
import io.odradek.http.console.client.PartitionLoad;
import io.odradek.http.console.client.TieredPartitions;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The web console's handlers that list, describe, create and delete topics. */
public final class TopicPages {
    private static final int MAX_POLLS = 100;
    private static final long POLL_INTERVAL_MS = 50;

    private TopicPages() {}

    public static Object list(UserContext context, RequestParams params) {
        ClusterLayout layout = context.clusterView().layout();
        LoadSample sample = context.clusterView().sample();
        IntegrityReport integrity = context.integrity().report(layout.brokers());
        var order = params.has("sort") ? params.choice("sort", TopicRow.Order.class) : TopicRow.Order.NAME;
        boolean internal = params.flag("internal");
        boolean unhealthy = params.flag("unhealthy");
        var rows = layout.topics().values().stream()
                .filter(t -> unhealthy
                        ? integrity.isDamaged(t.name())
                                || t.partitions().stream().anyMatch(p -> p.isOffline() || p.isUnderReplicated())
                        : internal || !t.internal())
                .map(t -> new TopicRow(t, sample))
                .sorted(order.comparator());
        return merge(
                ListPage.of(rows, row -> row.topic().name(), params).map(row -> row.json(integrity)),
                object("sampledAt", sample.atMs()));
    }

    public static Object partitions(UserContext context, RequestParams params) {
        return context.clientPool().use(link -> {
            ClusterLayout.Topic topic = ClusterLayout.topic(link, params.name("topic"));
            var listing = ListPage.of(topic.partitions().stream(), p -> p.id().toString(), params);
            var starts = OffsetLookup.starts(link, listing.rows());
            var ends = OffsetLookup.ends(link, listing.rows());
            LoadSample sample = context.clusterView().sample();
            var brokers = ClusterLayout.read(link, List.of()).brokers();
            IntegrityReport report = context.integrity().report(brokers);
            var tiers = TieredPartitions.read(link, brokers.values(), report.tiering(), topic.name());
            var integrity = report.ofTopic(topic);
            return merge(
                    listing.map(p -> new Row(
                            p.id().partition(),
                            p.isOffline() ? null : p.requireLeader().id(),
                            p.replicas(),
                            p.isr(),
                            integrity.damagedBrokers(p.id()),
                            starts.get(p.id()),
                            ends.get(p.id()),
                            tiers.json(p.id()),
                            sample.of(List.of(p)))),
                    new Totals(
                            new TopicRow(topic, sample).json(report),
                            integrity.json(),
                            tiers.json(topic),
                            topic.id(),
                            sample.atMs()));
        });
    }

    public static Object create(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String name = params.name("topic").strip();
        Optional<Integer> partitions = params.has("partitions")
                ? Optional.of((int) params.number("partitions", 1, Integer.MAX_VALUE))
                : Optional.empty();
        Optional<Short> replicas = params.has("replicas")
                ? Optional.of((short) params.number("replicas", 1, Short.MAX_VALUE))
                : Optional.empty();
        Map<String, String> configs = new HashMap<>();
        params.pairs("configs").forEach(pair -> configs.put(pair.getKey(), pair.getValue()));
        context.admin()
                .createTopics(List.of(new NewTopic(name, partitions, replicas).configs(configs)))
                .all()
                .get();
        return awaitMetadata(context, name, topic -> topic != null);
    }

    public static Object delete(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String name = params.name("topic");
        requireConfirmation(params, name);
        context.admin().deleteTopics(List.of(name)).all().get();
        return awaitMetadata(context, name, topic -> topic == null);
    }

    static void requireConfirmation(RequestParams params, String name) {
        if (!params.text("confirm").equals(name)) {
            throw ConsoleErrors.invalid(
                    "The confirmation does not match the topic name: type '%s' to delete.".formatted(name));
        }
    }

    /** Rejects a change that was previewed for an earlier topic of the same name. */
    static void requireId(RequestParams params, ClusterLayout.Topic topic) {
        if (!params.name("id").equals(topic.id().toString())) {
            throw ConsoleErrors.invalid("The topic '%s' was re-created after the preview: preview the change again."
                    .formatted(topic.name()));
        }
    }

    /**
     * Another broker may have handled the change; wait until this broker's metadata has it, so that the next page shows
     * it.
     */
    static Object awaitMetadata(UserContext context, String name, Predicate<ClusterLayout.@Nullable Topic> changed)
            throws InterruptedException {
        for (int i = 0;
                i < MAX_POLLS
                        && !changed.test(context.clientPool()
                                .use(link -> ClusterLayout.read(link, List.of(name)))
                                .topics()
                                .get(name));
                i++) {
            Thread.sleep(POLL_INTERVAL_MS);
        }
        context.clusterView().invalidateLayout();
        return object("topic", name);
    }

    public record Row(
            int partition,
            @Nullable Integer leader,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> damaged,
            @Nullable Long start,
            @Nullable Long end,
            TieredPartitions.@Nullable PartitionTiers tier,
            PartitionLoad load) {}

    public record Totals(
            TopicRow.Summary topic,
            IntegrityReport.Details integrity,
            TieredPartitions.@Nullable TopicTiers tiers,
            Uuid id,
            long sampledAt) {}
}
