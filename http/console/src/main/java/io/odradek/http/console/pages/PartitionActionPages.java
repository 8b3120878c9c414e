package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;
import static io.odradek.tools.cli.Json.object;

import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.OffsetLookup;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.HttpError;
import io.odradek.tools.partitions.PartitionJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.DeleteRecordsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The web console's handlers that add partitions to a topic and delete its records. */
public final class PartitionActionPages {
    private enum Extent {
        ALL,
        OFFSET
    }

    private PartitionActionPages() {}

    /** {@code partitions} is the new total, so a repeated request cannot add partitions twice. */
    public static Object addPartitions(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String name = params.name("topic");
        int total = (int) params.number("partitions", 1, Integer.MAX_VALUE);
        context.admin()
                .createPartitions(Map.of(name, NewPartitions.increaseTo(total)))
                .all()
                .get();
        return TopicPages.awaitMetadata(
                context, name, topic -> topic != null && topic.partitions().size() >= total);
    }

    /**
     * Previews a deletion without changing anything. {@link #deleteRecords} takes the returned {@code plan} and
     * {@code id}, so it spares records that arrive after the preview, and a topic that was re-created since.
     */
    public static Object planDeletion(UserContext context, RequestParams params) {
        boolean all = params.choice("upTo", Extent.class) == Extent.ALL;
        long offset = all ? Long.MAX_VALUE : params.number("offset", 0, Long.MAX_VALUE);
        return context.clientPool().use(link -> {
            var topic = ClusterLayout.topic(link, params.name("topic"));
            var partitions =
                    params.has("partition") ? List.of(topic.partition(params.index("partition"))) : topic.partitions();
            var starts = OffsetLookup.starts(link, partitions);
            var ends = OffsetLookup.ends(link, partitions);
            Map<TopicPartition, Long> plan = new TreeMap<>(PartitionJson.ORDER);
            long offsets = 0;
            for (var partition : partitions) {
                Long start = starts.get(partition.id());
                Long end = ends.get(partition.id());
                if (start == null || end == null) {
                    throw new HttpError(
                            503,
                            "The offsets of %s are unavailable: see Explain, or choose another partition."
                                    .formatted(partition.id()));
                }
                if (!all && offset > end) {
                    throw ConsoleErrors.invalid("The offset %d is beyond the end offset of %s, which is %d."
                            .formatted(offset, partition.id(), end));
                }
                long before = Math.min(offset, end);
                if (before > start) {
                    plan.put(partition.id(), before);
                    offsets += before - start;
                }
            }
            return merge(
                    ListPage.of(plan.keySet().stream(), TopicPartition::toString, params)
                            .map(p -> new Deletion(p.partition(), starts.get(p), plan.get(p), ends.get(p))),
                    object("plan", OffsetPlan.format(plan), "offsets", offsets, "id", topic.id()));
        });
    }

    public static Object deleteRecords(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String name = params.name("topic");
        TopicPages.requireConfirmation(params, name);
        var plan = OffsetPlan.parse(params.text("plan"));
        var topic = context.clientPool().use(link -> ClusterLayout.topic(link, name));
        TopicPages.requireId(params, topic);
        Map<TopicPartition, RecordsToDelete> deletions = new HashMap<>();
        plan.forEach((partition, before) -> {
            if (!topic.partition(partition.partition()).id().equals(partition)) {
                throw ConsoleErrors.invalid("'plan' is for another topic: preview the change again.");
            }
            deletions.put(partition, RecordsToDelete.beforeOffset(before));
        });
        var result =
                context.admin().deleteRecords(deletions, new DeleteRecordsOptions().timeoutMs(UserContext.TIMEOUT_MS));
        return object("partitions", PartitionResults.awaitAll("Deleted records", result.lowWatermarks()));
    }

    public record Deletion(
            int partition,
            @Nullable Long from,
            @Nullable Long to,
            @Nullable Long end) {}
}
