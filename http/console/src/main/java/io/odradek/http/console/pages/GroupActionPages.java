package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;
import static io.odradek.tools.cli.Json.object;

import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.HttpError;
import io.odradek.tools.groups.GroupReset;
import io.odradek.tools.groups.ResetStrategy;
import io.odradek.tools.groups.ShareGroupReset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The web console's handlers that reset or delete the offsets of a group of any type, or delete the group. */
public final class GroupActionPages {
    private enum Target {
        EARLIEST,
        LATEST,
        TIME,
        OFFSET,
        SHIFT
    }

    private GroupActionPages() {}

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
        GroupType type = typeOfInactive(context, group);
        var plan = run(context, type, group, params.text("topic"), strategy, false);
        if (plan.isEmpty()) {
            throw ConsoleErrors.invalid("The group '%s' has no committed offsets: specify a topic.".formatted(group));
        }
        var before = new GroupLag(reader(context).positions(type, group), Map.of());
        return merge(
                ListPage.of(plan.keySet().stream(), TopicPartition::toString, params)
                        .map(p -> new Reset(p.topic(), p.partition(), before.committed(p), plan.get(p))),
                object("plan", OffsetPlan.format(plan), "type", type));
    }

    public static Object reset(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String group = params.name("group");
        var plan = new ResetStrategy.FromFile(OffsetPlan.parse(params.text("plan")));
        return object(
                "partitions",
                run(context, typeOfInactive(context, group), group, "", plan, true)
                        .size());
    }

    /** Resetting a group that does not exist creates a classic group, as with the commands. */
    private static GroupType typeOfInactive(UserContext context, String name)
            throws ExecutionException, InterruptedException {
        GroupView group = reader(context).find(name).orElse(null);
        if (group != null && !group.members().isEmpty()) {
            throw ConsoleErrors.invalid(
                    "The group '%s' has members, which would overwrite the new offsets: stop its consumers first."
                            .formatted(name));
        }
        return group == null ? GroupType.CLASSIC : group.type();
    }

    private static Map<TopicPartition, Long> run(
            UserContext context, GroupType type, String group, String topic, ResetStrategy strategy, boolean execute)
            throws ExecutionException, InterruptedException {
        if (type == GroupType.SHARE) {
            return new ShareGroupReset(context.admin(), UserContext.TIMEOUT_MS, group).run(topic, strategy, execute);
        }
        try {
            return new GroupReset(context.admin(), UserContext.TIMEOUT_MS, group).run(topic, strategy, execute);
        } catch (ExecutionException e) {
            if (GroupReader.isOtherProtocol(e)) {
                throw ConsoleErrors.invalid(
                        "The group '%s' is not a group of consumers, so it has no offsets.".formatted(group));
            }
            throw e;
        }
    }

    /** DeleteGroups deletes a group of any type. A streams group's internal topics remain. */
    public static Object delete(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        context.admin()
                .deleteConsumerGroups(List.of(params.name("group")))
                .all()
                .get();
        return Map.of();
    }

    public static Object deleteOffsets(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        String group = params.name("group");
        String topic = params.text("topic");
        GroupType type = GroupPages.view(context, group).type();
        Set<TopicPartition> partitions = reader(context).positions(type, group).keySet().stream()
                .filter(partition -> partition.topic().equals(topic))
                .collect(Collectors.toSet());
        if (partitions.isEmpty()) {
            throw new HttpError(404, "The group '%s' has no offsets for the topic '%.249s'.".formatted(group, topic));
        }
        if (type == GroupType.SHARE) {
            context.admin().deleteShareGroupOffsets(group, Set.of(topic)).all().get();
        } else {
            context.admin().deleteConsumerGroupOffsets(group, partitions).all().get();
        }
        return object("partitions", partitions.size());
    }

    private static GroupReader reader(UserContext context) {
        return new GroupReader(context.admin(), UserContext.TIMEOUT_MS);
    }

    public record Reset(
            String topic,
            int partition,
            @Nullable Long from,
            @Nullable Long to) {}
}
