package io.odradek.tools.web.pages;

import static io.odradek.tools.cli.Json.object;
import static java.util.Objects.requireNonNull;

import io.odradek.tools.groups.GroupReset;
import io.odradek.tools.groups.ResetStrategy;
import io.odradek.tools.web.client.UserContext;
import io.odradek.tools.web.http.ConsoleException;
import io.odradek.tools.web.http.ListPage;
import io.odradek.tools.web.http.RequestParams;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/** The web console's handlers for groups, their lag and offset resets. */
public final class GroupPages {
    private static final long LAG_BUDGET_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final Pattern PLANNED = Pattern.compile("([\\w.-]+):(\\d{1,9}):(\\d{1,18})");

    private enum Target {
        EARLIEST,
        LATEST,
        TIME,
        OFFSET,
        SHIFT
    }

    private GroupPages() {}

    /** Lag is read one group at a time, because each may have offsets for every partition in the cluster. */
    public static Object list(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        var result = context.admin().listGroups();
        var groups = result.valid().get().stream().sorted(Comparator.comparing(GroupListing::groupId));
        var listing =
                ListPage.of(groups, g -> g.groupId() + " " + g.groupState().orElse(GroupState.UNKNOWN), params);
        Map<String, Object> rows = new HashMap<>();
        long startNanos = System.nanoTime();
        for (GroupListing group : listing.rows()) {
            var row = object(
                    "name",
                    group.groupId(),
                    "state",
                    group.groupState().orElse(GroupState.UNKNOWN),
                    "type",
                    group.type().orElse(GroupType.UNKNOWN));
            try {
                if (System.nanoTime() - startNanos < LAG_BUDGET_NANOS) {
                    row.putAll(GroupLag.read(context, group.groupId(), Set.of()).json());
                }
            } catch (ExecutionException _) {
                // Shown as unknown; the group's own page shows the error.
            }
            rows.put(group.groupId(), row);
        }
        var json = listing.json(group -> requireNonNull(rows.get(group.groupId())));
        json.put("incomplete", !result.errors().get().isEmpty());
        return json;
    }

    public static Object describe(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String name = params.name("group");
        var group = requireNonNull(context.admin()
                .describeConsumerGroups(List.of(name))
                .all()
                .get()
                .get(name));
        Map<TopicPartition, String> owners = new HashMap<>();
        for (MemberDescription member : group.members()) {
            String owner = member.groupInstanceId().orElse(member.clientId()) + " " + member.host();
            member.assignment().topicPartitions().forEach(partition -> owners.put(partition, owner));
        }
        GroupLag lag = GroupLag.read(context, name, owners.keySet());
        var partitions = Stream.concat(lag.committed().keySet().stream(), owners.keySet().stream())
                .distinct()
                .sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        if (params.text("sort").equals("lag")) {
            partitions = partitions.sorted(Comparator.comparingLong(p -> -Objects.requireNonNullElse(lag.of(p), 0L)));
        }
        var json = ListPage.of(partitions, p -> p + " " + owners.getOrDefault(p, ""), params)
                .json(p -> object(
                        "topic",
                        p.topic(),
                        "partition",
                        p.partition(),
                        "committed",
                        lag.committed().get(p),
                        "end",
                        lag.ends().get(p),
                        "lag",
                        lag.of(p),
                        "member",
                        owners.get(p)));
        json.putAll(lag.json());
        json.putAll(object(
                "state",
                group.groupState(),
                "type",
                group.type(),
                "members",
                group.members().size(),
                "assignor",
                group.partitionAssignor(),
                "coordinator",
                group.coordinator().id(),
                "sampledAt",
                System.currentTimeMillis()));
        return json;
    }

    /**
     * Previews a reset without changing anything. {@link #reset} takes the returned {@code plan}, so exactly the
     * previewed offsets are committed.
     */
    public static Object plan(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String group = params.name("group");
        ResetStrategy strategy = switch (params.choice("to", Target.class)) {
            case EARLIEST -> new ResetStrategy.ToEarliest();
            case LATEST -> new ResetStrategy.ToLatest();
            case TIME -> new ResetStrategy.ToTime(params.number("time", 0, Long.MAX_VALUE));
            case OFFSET -> new ResetStrategy.ToOffset(params.number("offset", 0, Long.MAX_VALUE));
            case SHIFT -> new ResetStrategy.ShiftBy(params.number("shift", Long.MIN_VALUE, Long.MAX_VALUE));
        };
        var plan = new GroupReset(context.admin(), UserContext.TIMEOUT_MS, group)
                .run(params.text("topic"), strategy, false);
        if (plan.isEmpty()) {
            throw ConsoleException.invalid(
                    "The group '%s' has no committed offsets: specify a topic.".formatted(group));
        }
        var before = GroupLag.read(context, group, Set.of()).committed();
        var json = ListPage.of(plan.keySet().stream(), TopicPartition::toString, params)
                .json(p -> object(
                        "topic", p.topic(), "partition", p.partition(), "from", before.get(p), "to", plan.get(p)));
        json.put(
                "plan",
                plan.keySet().stream()
                        .map(p -> p.topic() + ":" + p.partition() + ":" + plan.get(p))
                        .collect(Collectors.joining(" ")));
        return json;
    }

    public static Object reset(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> plan = new HashMap<>();
        for (String entry : params.text("plan").split(" ")) {
            Matcher m = PLANNED.matcher(entry);
            if (!m.matches()) {
                throw ConsoleException.invalid(
                        "'plan' must be topic:partition:offset, separated by spaces: preview the reset again.");
            }
            plan.put(new TopicPartition(m.group(1), Integer.parseInt(m.group(2))), Long.parseLong(m.group(3)));
        }
        return object(
                "partitions",
                new GroupReset(context.admin(), UserContext.TIMEOUT_MS, params.name("group"))
                        .run("", new ResetStrategy.FromFile(plan), true)
                        .size());
    }
}
