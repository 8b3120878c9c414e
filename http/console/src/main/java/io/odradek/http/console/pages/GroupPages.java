package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;
import static io.odradek.tools.cli.Json.object;
import static java.util.Objects.requireNonNull;

import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.HttpError;
import io.odradek.tools.partitions.PartitionJson;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The web console's handlers that list and describe groups of every type, with their members and lag. */
public final class GroupPages {
    private static final long LAG_BUDGET_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int OWNERS_SHOWN = 3;
    private static final int ASSIGNMENTS_SHOWN = 12;

    private GroupPages() {}

    /** Lag is read one group at a time, because each may have offsets for every partition in the cluster. */
    public static Object list(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        var result = context.admin().listGroups();
        var groups = result.valid().get().stream().sorted(Comparator.comparing(GroupListing::groupId));
        var listing = ListPage.of(groups, g -> g.groupId() + " " + state(g) + " " + type(g), params);
        Map<String, Object> rows = new HashMap<>();
        long startNanos = System.nanoTime();
        for (GroupListing group : listing.rows()) {
            GroupLag.@Nullable Total lag = null;
            try {
                if (System.nanoTime() - startNanos < LAG_BUDGET_NANOS) {
                    lag = GroupLag.read(context, type(group), group.groupId(), Set.of())
                            .json();
                }
            } catch (ExecutionException _) {
                // Shown as unknown; the group's own page shows the error.
            }
            rows.put(group.groupId(), merge(row(group), lag));
        }
        return merge(
                listing.map(group -> requireNonNull(rows.get(group.groupId()))),
                object("incomplete", !result.errors().get().isEmpty()));
    }

    static Map<String, @Nullable Object> row(GroupListing group) {
        return object("name", group.groupId(), "state", state(group), "type", type(group));
    }

    static GroupState state(GroupListing group) {
        return group.groupState().orElse(GroupState.UNKNOWN);
    }

    static GroupType type(GroupListing group) {
        return group.type().orElse(GroupType.UNKNOWN);
    }

    static GroupView view(UserContext context, String group) throws ExecutionException, InterruptedException {
        return new GroupReader(context.admin(), UserContext.TIMEOUT_MS)
                .find(group)
                .orElseThrow(
                        () -> new HttpError(404, "There is no group '%s': see the list of groups.".formatted(group)));
    }

    public static Object describe(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String name = params.name("group");
        GroupView group = view(context, name);
        var owners = group.owners();
        GroupLag lag = GroupLag.read(context, group.type(), name, owners.keySet());
        var partitions = Stream.concat(lag.positions().keySet().stream(), owners.keySet().stream())
                .distinct()
                .sorted(PartitionJson.ORDER);
        if (params.text("sort").equals("lag")) {
            partitions = partitions.sorted(Comparator.comparingLong(p -> -Objects.requireNonNullElse(lag.of(p), 0L)));
        }
        return merge(
                ListPage.of(partitions, p -> p + " " + Objects.toString(labels(owners.get(p)), ""), params)
                        .map(p -> new Position(
                                p.topic(),
                                p.partition(),
                                lag.committed(p),
                                lag.ends().get(p),
                                lag.of(p),
                                labels(owners.get(p)))),
                lag.json(),
                summary(group),
                object("sampledAt", System.currentTimeMillis()));
    }

    private static @Nullable String labels(@Nullable List<GroupView.Member> owners) {
        if (owners == null) {
            return null;
        }
        String more = owners.size() > OWNERS_SHOWN ? " and %d more".formatted(owners.size() - OWNERS_SHOWN) : "";
        return owners.stream()
                .limit(OWNERS_SHOWN)
                .map(GroupView.Member::label)
                .collect(Collectors.joining(", ", "", more));
    }

    private static Summary summary(GroupView group) {
        return new Summary(group.state(), group.type(), group.members().size(), group.assignor(), group.coordinator());
    }

    public static Object members(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        GroupView group = view(context, params.name("group"));
        var members = group.members().stream()
                .sorted(Comparator.comparing(GroupView.Member::label).thenComparing(GroupView.Member::id));
        return merge(
                ListPage.of(members, m -> m.label() + " " + m.clientId() + " " + m.id(), params)
                        .map(GroupPages::member),
                summary(group));
    }

    private static Member member(GroupView.Member member) {
        return new Member(
                member.id(),
                member.instanceId(),
                member.clientId(),
                member.host(),
                member.partitions().size(),
                member.partitions().stream()
                        .sorted(PartitionJson.ORDER)
                        .limit(ASSIGNMENTS_SHOWN)
                        .map(TopicPartition::toString)
                        .toList(),
                member.tasks().size(),
                member.tasks().stream().limit(ASSIGNMENTS_SHOWN).toList());
    }

    public record Position(
            String topic,
            int partition,
            @Nullable Long committed,
            @Nullable Long end,
            @Nullable Long lag,
            @Nullable String member) {}

    record Member(
            String id,
            @Nullable String instanceId,
            String clientId,
            String host,
            int partitionCount,
            List<String> partitions,
            int taskCount,
            List<String> tasks) {}

    record Summary(GroupState state, GroupType type, int members, String assignor, int coordinator) {}
}
