package io.odradek.tools.groups;

import io.odradek.tools.cli.AdminConnection;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code kafka-streams-groups.sh}: lists, describes and deletes streams groups (KIP-1071), and resets or deletes their
 * offsets.
 */
@Command(
        name = "kafka-streams-groups.sh",
        description = "List, describe and delete streams groups; reset or delete their committed offsets.")
public final class StreamsGroupsCommand extends Tool {
    @Mixin
    private final AdminConnection connection = new AdminConnection();

    @Mixin
    private final GroupActions actions = new GroupActions();

    @Option(names = "--topology", description = "Describe the topology, if the brokers store topology descriptions.")
    private boolean topology;

    @Option(
            names = "--input-topic",
            paramLabel = "<topic[:0,1]>",
            description = "A topic, optionally with partitions, whose offsets to reset or delete; may be given"
                    + " repeatedly.")
    private final List<String> topics = new ArrayList<>();

    @Option(
            names = "--all-input-topics",
            description = "All input topics of the topology for which the group has offsets.")
    private boolean allTopics;

    @Option(
            names = "--delete-internal-topic",
            paramLabel = "<topic>",
            description = "With --reset-offsets --execute, delete this internal topic; may be given repeatedly.")
    private final List<String> internalTopics = new ArrayList<>();

    @Option(
            names = "--delete-all-internal-topics",
            description = "With --delete or --reset-offsets --execute, delete the group's internal topics.")
    private boolean allInternalTopics;

    public static void main(String[] args) {
        Launcher.runAndExit(new StreamsGroupsCommand(), args);
    }

    @Override
    public Integer call() throws InterruptedException {
        Optional<String> validationError = GroupActionValidator.ofStreamsGroups(this::isGiven, actions);
        if (validationError.isPresent()) {
            throw usage(validationError.get());
        }
        try (GroupClient client = new GroupClient(connection.connect(), actions.timeoutMs)) {
            try {
                return run(client, new StreamsGroupClient(client, out())) ? 0 : 1;
            } catch (ExecutionException | KafkaException e) {
                out().printf(
                                "%nError: Executing streams group command failed due to %s%s%n",
                                e.getMessage(), client.timeoutHint(e));
                return 1;
            }
        }
    }

    /** Returns whether to exit with 0. As in Apache's command, a rejected change is only reported. */
    private boolean run(GroupClient client, StreamsGroupClient groups) throws ExecutionException, InterruptedException {
        if (actions.list) {
            actions.listing(client, GroupType.STREAMS).forEach(out()::println);
            return true;
        }
        List<String> wanted = actions.selectedGroups(client, GroupType.STREAMS);
        boolean success = true;
        if (actions.describe) {
            for (String group : wanted) {
                success &= describe(groups, groups.describe(group, topology));
            }
        } else if (actions.delete) {
            delete(client, groups, wanted);
        } else if (actions.deleteOffsets) {
            new GroupRemover(client, out()).deleteOffsets(wanted.getFirst(), inputs(client, groups, wanted.getFirst()));
        } else {
            reset(client, groups, wanted);
        }
        return success;
    }

    private boolean describe(StreamsGroupClient groups, StreamsGroupDescription group)
            throws ExecutionException, InterruptedException {
        var text = new StreamsGroupText(group, actions.verbose);
        String idle = "Streams group '%s' has no active members.".formatted(group.groupId());
        if (topology) {
            out().println(group.topologyDescription()
                    .map(TopologyText::of)
                    .orElseGet(() -> "\nError: " + text.whyNoTopology()));
            return group.topologyDescription().isPresent();
        }
        if (actions.state != null) {
            if (group.members().isEmpty()) {
                out().printf("%nError: %s%n", idle);
            }
            text.state().forEach(out()::println);
        } else if (group.members().isEmpty()) {
            err().println(idle);
        } else if (actions.members) {
            text.members().forEach(out()::println);
        } else {
            text.offsets(groups.progress(group)).forEach(out()::println);
        }
        return true;
    }

    private List<TopicArgument> inputs(GroupClient client, StreamsGroupClient groups, String group)
            throws ExecutionException, InterruptedException {
        if (!allTopics) {
            return topics.stream().map(TopicArgument::parse).toList();
        }
        Set<String> sources = groups.describe(group, false).subtopologies().stream()
                .flatMap(part -> part.sourceTopics().stream())
                .collect(Collectors.toSet());
        return client.committed(group).keySet().stream()
                .filter(partition -> sources.contains(partition.topic()))
                .map(partition -> new TopicArgument(partition.topic(), List.of(partition.partition())))
                .toList();
    }

    private void delete(GroupClient client, StreamsGroupClient groups, List<String> wanted)
            throws ExecutionException, InterruptedException {
        // Collected first, because deleting the group deletes its topology.
        Map<String, Set<String>> internal = new TreeMap<>();
        if (allInternalTopics) {
            for (String group : wanted) {
                internal.put(group, groups.internalTopics(group));
            }
        }
        internal.keySet().retainAll(new GroupRemover(client, out()).delete(GroupType.STREAMS, wanted));
        internal.values().removeIf(Set::isEmpty);
        groups.deleteTopicsOf(internal);
    }

    private void reset(GroupClient client, StreamsGroupClient groups, List<String> wanted)
            throws ExecutionException, InterruptedException {
        Function<String, ResetStrategy> strategy = actions.strategy();
        Map<String, Map<TopicPartition, Long>> plans = new TreeMap<>();
        for (String group : wanted) {
            GroupState state =
                    groups.find(group).map(StreamsGroupDescription::groupState).orElse(GroupState.DEAD);
            if (state != GroupState.EMPTY && state != GroupState.DEAD) {
                out().printf(
                                "%nError: Assignments can only be reset if the group '%s' is inactive, but the current state is %s.%n",
                                group, state);
                continue;
            }
            Collection<String> toDelete = topicsToDelete(groups, group);
            var partitions = OffsetReset.partitions(client, inputs(client, groups, group));
            if (!groups.hasOffsetsFor(group, partitions)) {
                out().printf("%nError: One or more topics are not part of the group '%s'.%n", group);
                continue;
            }
            var plan = new ResetPlanner(client, out(), err()).plan(group, partitions, strategy.apply(group));
            if (actions.execute && !plan.isEmpty()) {
                client.commit(group, plan);
            }
            groups.deleteTopics(toDelete)
                    .ifPresent(failure -> out().printf(
                                    "%nError: Deleting internal topics for group '%s' failed %s%n",
                                    group,
                                    failure instanceof UnknownTopicOrPartitionException
                                            ? "because the topics do not exist."
                                            : "due to " + failure.getMessage()));
            plans.put(group, plan);
        }
        if (actions.export) {
            OffsetCsv.lines(plans, actions.groups.size() != 1).forEach(out()::println);
            out().println();
        } else {
            out().println();
            if (!wanted.isEmpty()) {
                StreamsGroupText.plans(plans).forEach(out()::println);
            }
        }
    }

    /** Apache's command deletes whatever topic is named, the application's input too; this one does not. */
    private Collection<String> topicsToDelete(StreamsGroupClient groups, String group)
            throws ExecutionException, InterruptedException {
        if (allInternalTopics) {
            return groups.internalTopics(group);
        }
        for (String topic : internalTopics) {
            if (!ApplicationReset.isInternal(group, topic)) {
                throw new CommandException(
                        ("--delete-internal-topic %s: not an internal topic of the group '%s', which was"
                                        + " not changed; use kafka-topics.sh --delete for other topics")
                                .formatted(topic, group));
            }
        }
        return internalTopics;
    }
}
