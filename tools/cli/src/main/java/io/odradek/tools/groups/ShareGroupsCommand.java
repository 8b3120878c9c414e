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
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code kafka-share-groups.sh}: lists, describes and deletes share groups (KIP-932), and resets or deletes their
 * offsets.
 */
@Command(
        name = "kafka-share-groups.sh",
        description = "List, describe and delete share groups; reset or delete their start offsets.")
public final class ShareGroupsCommand extends Tool {
    @Mixin
    private final AdminConnection connection = new AdminConnection();

    @Mixin
    private final GroupActions actions = new GroupActions();

    @Option(
            names = "--topic",
            paramLabel = "<topic[:0,1]>",
            description = "A topic whose offsets to reset or delete; a reset also takes partitions. May be"
                    + " given repeatedly.")
    private final List<String> topics = new ArrayList<>();

    @Option(names = "--all-topics", description = "Reset the offsets of all topics for which the group has offsets.")
    private boolean allTopics;

    public static void main(String[] args) {
        Launcher.runAndExit(new ShareGroupsCommand(), args);
    }

    @Override
    public Integer call() throws InterruptedException {
        Optional<String> validationError = GroupActionValidator.ofShareGroups(this::isGiven, actions);
        if (validationError.isPresent()) {
            throw usage(validationError.get());
        }
        require(!actions.dryRun || actions.resetOffsets, "Only Option [reset-offsets] accepts [dry-run]");
        try (GroupClient client = new GroupClient(connection.connect(), actions.timeoutMs)) {
            try {
                run(client, new ShareGroupClient(client));
            } catch (ExecutionException | KafkaException e) {
                // Prints to standard output and exits with 0, as scripts expect from Apache's command.
                out().printf(
                                "%nError: Executing share group command failed due to %s%s%n",
                                e.getMessage(), client.timeoutHint(e));
            }
        }
        return 0;
    }

    private void run(GroupClient client, ShareGroupClient groups) throws ExecutionException, InterruptedException {
        if (actions.list) {
            actions.listing(client, GroupType.SHARE).forEach(out()::println);
        } else if (actions.describe) {
            for (ShareGroupDescription group : groups.describe(actions.selectedGroups(client, GroupType.SHARE))) {
                describe(groups, group);
            }
        } else if (actions.delete) {
            new GroupRemover(client, out()).delete(GroupType.SHARE, actions.selectedGroups(client, GroupType.SHARE));
        } else if (actions.deleteOffsets) {
            deleteOffsets(groups, onlyGroup());
        } else {
            reset(client, groups, onlyGroup());
        }
    }

    private String onlyGroup() {
        if (actions.groups.size() > 1) {
            throw new KafkaException("Found multiple arguments for option group, but you asked for only one");
        }
        return actions.groups.getFirst();
    }

    private void describe(ShareGroupClient groups, ShareGroupDescription group)
            throws ExecutionException, InterruptedException {
        var text = new ShareGroupText(group, actions.verbose);
        if (!actions.members && actions.state == null) {
            var offsets = groups.offsets(group.groupId());
            print(
                    offsets.isEmpty()
                            ? List.of("Share group '%s' has no offset information.".formatted(group.groupId()))
                            : text.offsets(offsets));
            return;
        }
        if (group.members().isEmpty()) {
            err().printf("%nShare group '%s' has no active members.%n", group.groupId());
        }
        if (!actions.members) {
            print(text.state());
        } else if (!group.members().isEmpty()) {
            print(text.members());
        }
    }

    private void deleteOffsets(ShareGroupClient groups, String group) throws InterruptedException {
        var result = groups.deleteOffsets(group, Set.copyOf(topics));
        Map<String, String> outcomes = new TreeMap<>();
        for (String topic : topics) {
            Throwable failure = GroupRemover.failure(result.topicResult(topic));
            outcomes.put(topic, failure == null ? "Successful" : "Error: " + failure.getMessage());
        }
        Throwable overall = GroupRemover.failure(result.all());
        if (overall != null && !DeletionText.isOfPartition(overall)) {
            out().printf("%nError: %s%n", overall.getMessage());
        }
        print(new TableBuilder<>(outcomes.entrySet())
                .column("TOPIC", TableBuilder.NAME, Map.Entry::getKey)
                .last("STATUS", Map.Entry::getValue));
    }

    private void reset(GroupClient client, ShareGroupClient groups, String group)
            throws ExecutionException, InterruptedException {
        if (groups.isActive(group)) {
            throw new CommandException("Share group '%s' is not empty.".formatted(group));
        }
        Collection<TopicPartition> partitions = allTopics
                ? groups.offsets(group).keySet()
                : OffsetReset.partitions(
                        client, topics.stream().map(TopicArgument::parse).toList());
        var plan = new ResetPlanner(client, groups::starts, out(), err())
                .plan(group, partitions, actions.strategy().apply(group));
        if (actions.execute && !plan.isEmpty()) {
            groups.alterOffsets(group, plan);
        }
        if (actions.export) {
            OffsetCsv.lines(Map.of(group, plan), false).forEach(out()::println);
            out().println();
        } else {
            print(ShareGroupText.plan(group, plan));
        }
    }

    private void print(List<String> lines) {
        out().println();
        lines.forEach(out()::println);
    }
}
