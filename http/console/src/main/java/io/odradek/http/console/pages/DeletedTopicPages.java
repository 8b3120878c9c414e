package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;
import static io.odradek.tools.cli.Json.object;

import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.DeletedTopicSummary;
import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import io.odradek.tools.state.DeletedTopicsClient;
import io.odradek.tools.state.TopicPurger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/** The web console's handlers that list, restore and purge deleted topics. */
public final class DeletedTopicPages {
    private DeletedTopicPages() {}

    /** Lists the most recently deleted first. {@code retentionMs} applies to a topic that is deleted now. */
    public static Object list(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        var listing = new DeletedTopicsClient(context.admin()).list().get();
        var topics = listing.topics().stream()
                .sorted(Comparator.comparingLong(DeletedTopicSummary::deletedMs).reversed());
        long nowMs = System.currentTimeMillis();
        return merge(
                ListPage.of(topics, topic -> topic.address().toString(), params).map(topic -> row(topic, nowMs)),
                object("retentionMs", listing.retentionMs(), "warning", listing.warning()));
    }

    private static Row row(DeletedTopicSummary topic, long nowMs) {
        return new Row(
                topic.name(),
                topic.address().toString(),
                topic.partitions(),
                topic.deletedMs(),
                Math.max(0, topic.expiresMs() - nowMs),
                topic.bytes(),
                topic.lostPartitions(),
                topic.offlinePartitions(),
                topic.status());
    }

    public static Object restore(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String name = params.name("topic").strip();
        Map<String, String> configs = new HashMap<>();
        params.pairs("configs").forEach(pair -> configs.put(pair.getKey(), pair.getValue()));
        new DeletedTopicsClient(context.admin())
                .restore(address(params), name, configs, params.flag("acceptDataLoss"))
                .get();
        // Its partitions get their leaders shortly afterwards, and would be shown as offline until then.
        return TopicPages.awaitMetadata(
                context,
                name,
                topic -> topic != null && topic.partitions().stream().noneMatch(ClusterLayout.Partition::isOffline));
    }

    public static Object purge(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        DeletedTopicAddress address = address(params);
        TopicPages.requireConfirmation(params, address.name());
        return object("pending", new TopicPurger(context.admin()).purge(List.of(address)));
    }

    private static DeletedTopicAddress address(RequestParams params) {
        return DeletedTopicAddress.parse(params.text("address"))
                .orElseThrow(() -> ConsoleErrors.invalid("'address' must be deleted:NAME:ID: reload the list."));
    }

    record Row(
            String name,
            String address,
            int partitions,
            long deletedMs,
            long remainingMs,
            long size,
            int lost,
            int offline,
            String status) {}
}
