package io.odradek.tools.groups;

import static io.odradek.tools.groups.TableBuilder.NAME;

import io.odradek.tools.groups.StreamsGroupClient.TaskProgress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment.TaskIds;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** The tables of {@code kafka-streams-groups}. Pure. */
record StreamsGroupText(StreamsGroupDescription group, boolean verbose) {
    private static final String PLAN = "%-30s %-30s %-10s %-15s";

    /** Empty while no task is assigned. */
    List<String> offsets(List<TaskProgress> progress) {
        if (progress.isEmpty()) {
            return List.of();
        }
        return new TableBuilder<>(progress)
                .column("GROUP", NAME, _ -> group.groupId())
                .column("TOPIC", NAME, row -> row.partition().topic())
                .column("PARTITION", 10, row -> row.partition().partition())
                .columnIf(verbose, "CURRENT-OFFSET", 15, row -> row.commit().map(OffsetAndMetadata::offset))
                .columnIf(verbose, "LEADER-EPOCH", 15, row -> row.commit().flatMap(OffsetAndMetadata::leaderEpoch))
                .columnIf(verbose, "LOG-END-OFFSET", 15, TaskProgress::end)
                .column("OFFSET-LAG", verbose ? 15 : 0, TaskProgress::lag)
                .lines();
    }

    List<String> members() {
        return new TableBuilder<>(group.members().stream()
                        .sorted(Comparator.comparing(StreamsGroupMemberDescription::memberId))
                        .toList())
                .column("GROUP", NAME, _ -> group.groupId())
                .columnIf(verbose, "TARGET-ASSIGNMENT-EPOCH", 25, _ -> group.targetAssignmentEpoch())
                .columnIf(verbose, "TOPOLOGY-EPOCH", 14, _ -> group.topologyEpoch())
                .column("MEMBER", NAME, StreamsGroupMemberDescription::memberId)
                .columnIf(verbose, "MEMBER-PROTOCOL", 15, member -> member.isClassic() ? "classic" : "streams")
                .columnIf(verbose, "MEMBER-EPOCH", 15, StreamsGroupMemberDescription::memberEpoch)
                .column("PROCESS", NAME, StreamsGroupMemberDescription::processId)
                .column("CLIENT-ID", NAME, StreamsGroupMemberDescription::clientId)
                .last(
                        "ASSIGNMENTS",
                        member -> tasks("", member.assignment())
                                + (verbose ? tasks("TARGET-", member.targetAssignment()) : ""));
    }

    private static String tasks(String prefix, StreamsGroupMemberAssignment assignment) {
        return tasks(prefix + "ACTIVE", assignment.activeTasks())
                + tasks(prefix + "STANDBY", assignment.standbyTasks())
                + tasks(prefix + "WARMUP", assignment.warmupTasks());
    }

    /** As in {@code ACTIVE: 0:[0,1]; 1:[0]; }. */
    private static String tasks(String role, List<TaskIds> tasks) {
        if (tasks.isEmpty()) {
            return "";
        }
        return tasks.stream()
                .map(ids ->
                        ids.subtopologyId() + ":" + ids.partitions().toString().replace(" ", ""))
                .collect(Collectors.joining("; ", role + ": ", "; "));
    }

    List<String> state() {
        Node node = group.coordinator();
        return new TableBuilder<>(List.of(group))
                .column("GROUP", NAME, StreamsGroupDescription::groupId)
                .column("COORDINATOR (ID)", 25, _ -> "%s:%d (%d)".formatted(node.host(), node.port(), node.id()))
                .column("ASSIGNOR", NAME, StreamsGroupDescription::assignorName)
                .column("STATE", 25, StreamsGroupDescription::groupState)
                .columnIf(verbose, "GROUP-EPOCH", 15, StreamsGroupDescription::groupEpoch)
                .columnIf(verbose, "TARGET-ASSIGNMENT-EPOCH", 25, StreamsGroupDescription::targetAssignmentEpoch)
                .last("#MEMBERS", _ -> group.members().size());
    }

    String whyNoTopology() {
        return switch (group.topologyDescriptionStatus()) {
            case NOT_STORED -> "No topology description is stored for streams group '%s'.".formatted(group.groupId());
            case ERROR ->
                "The broker failed to fetch the topology description for streams group '%s'. See the broker logs for details."
                        .formatted(group.groupId());
            default ->
                "No topology description is available for streams group '%s' (status: %s)."
                        .formatted(group.groupId(), group.topologyDescriptionStatus());
        };
    }

    static List<String> plans(Map<String, Map<TopicPartition, Long>> plans) {
        List<String> lines = new ArrayList<>();
        lines.add(PLAN.formatted("GROUP", "TOPIC", "PARTITION", "NEW-OFFSET"));
        plans.forEach((group, plan) ->
                plan.forEach((p, offset) -> lines.add(PLAN.formatted(group, p.topic(), p.partition(), offset))));
        return lines;
    }
}
