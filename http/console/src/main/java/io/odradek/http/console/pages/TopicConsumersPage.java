package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;
import static io.odradek.tools.cli.Json.object;
import static java.util.Objects.requireNonNull;

import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.OffsetLookup;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.console.pages.GroupReader.Position;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/**
 * The web console's handler that finds the groups with offsets or an assignment in a topic. Kafka has no index from
 * topics to groups, so it scans the groups in order of their ids. One request is one bounded step, and returns the id
 * after which the browser continues.
 */
public final class TopicConsumersPage {
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int TIMEOUT_MS = 5_000;
    private static final int ROWS_PER_STEP = 100;
    private static final int MAX_GROUPS_PER_BATCH = 200;
    private static final int MAX_OFFSETS_PER_BATCH = 20_000;

    private final GroupReader reader;
    private final String topic;
    private final List<TopicPartition> partitions;
    private final Map<TopicPartition, Long> ends;
    private final List<Object> rows = new ArrayList<>();
    private int unchecked;

    private TopicConsumersPage(UserContext context, ClusterLayout.Topic topic) {
        this.reader = new GroupReader(context.admin(), TIMEOUT_MS);
        this.topic = topic.name();
        this.partitions =
                topic.partitions().stream().map(ClusterLayout.Partition::id).toList();
        this.ends = context.clientPool().use(link -> OffsetLookup.ends(link, topic.partitions()));
    }

    public static Object step(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        var topic = context.clientPool().use(link -> ClusterLayout.topic(link, params.name("topic")));
        var scan = new TopicConsumersPage(context, topic);
        var listed = context.admin().listGroups();
        String after = params.exact("after");
        List<GroupListing> groups = listed.valid().get().stream()
                .filter(group -> after.isEmpty() || group.groupId().compareTo(after) > 0)
                .sorted(Comparator.comparing(GroupListing::groupId))
                .toList();
        int scanned = scan.scan(groups);
        return object(
                "rows",
                scan.rows,
                "scanned",
                scanned,
                "remaining",
                groups.size() - scanned,
                "after",
                scanned < groups.size() ? groups.get(scanned - 1).groupId() : null,
                "unchecked",
                scan.unchecked,
                "incomplete",
                !listed.errors().get().isEmpty());
    }

    /** Returns how many of the groups were scanned: at least two if there are, so that the cursor is never empty. */
    private int scan(List<GroupListing> groups) throws InterruptedException {
        int batch = Math.clamp(MAX_OFFSETS_PER_BATCH / partitions.size(), 2, MAX_GROUPS_PER_BATCH);
        long startNanos = System.nanoTime();
        int scanned = 0;
        do {
            int end = Math.min(groups.size(), scanned + batch);
            scanBatch(groups.subList(scanned, end));
            scanned = end;
        } while (scanned < groups.size() && rows.size() < ROWS_PER_STEP && System.nanoTime() - startNanos < STEP_NANOS);
        return scanned;
    }

    private void scanBatch(List<GroupListing> groups) throws InterruptedException {
        Map<String, KafkaFuture<Map<TopicPartition, Position>>> positions = new HashMap<>();
        Map<String, KafkaFuture<GroupView>> views = new HashMap<>();
        groups.stream().collect(Collectors.groupingBy(GroupPages::type)).forEach((type, ofType) -> {
            positions.putAll(reader.positions(
                    type, ofType.stream().map(GroupListing::groupId).distinct().toList(), partitions));
            var active = ofType.stream().filter(TopicConsumersPage::mayHaveAssignment);
            views.putAll(reader.describe(type, active.map(GroupListing::groupId).toList()));
        });
        for (GroupListing group : groups) {
            try {
                var lag = new GroupLag(
                        requireNonNull(positions.get(group.groupId())).get(), ends);
                var view = views.get(group.groupId());
                long members = view == null ? 0 : view.get().membersReading(topic);
                if (members > 0 || !lag.positions().isEmpty()) {
                    rows.add(merge(
                            GroupPages.row(group),
                            lag.json(),
                            object(
                                    "members",
                                    members,
                                    "partitions",
                                    lag.positions().size())));
                }
            } catch (ExecutionException e) {
                unchecked += e.getCause() instanceof GroupIdNotFoundException ? 0 : 1;
            }
        }
    }

    private static boolean mayHaveAssignment(GroupListing group) {
        return GroupPages.state(group) != GroupState.EMPTY
                && (GroupPages.type(group) != GroupType.CLASSIC
                        || group.protocol().equals("consumer"));
    }
}
