package io.odradek.tools.groups;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.odradek.tools.cli.AdminConnection;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.groups.GroupDescriber.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code kafka-consumer-groups.sh}: lists, describes and deletes consumer groups, and resets or deletes their offsets.
 */
@Command(
        name = "kafka-consumer-groups.sh",
        description = "List, describe and delete consumer groups; reset or delete their committed offsets.")
@SuppressWarnings("UnusedVariable") // Some options are only checked for presence.
public final class ConsumerGroupsCommand extends Tool {

    @Mixin
    private final AdminConnection connection = new AdminConnection();

    @Option(names = "--list", description = "List the groups.")
    private boolean list;

    @Option(names = "--describe", description = "Describe groups: offsets and lag by default, or --members or --state.")
    private boolean describe;

    @Option(names = "--delete", description = "Delete groups that have no active members.")
    private boolean delete;

    @Option(names = "--reset-offsets", description = "Reset the offsets of inactive groups.")
    private boolean resetOffsets;

    @Option(names = "--delete-offsets", description = "Delete a group's offsets of --topic.")
    private boolean deleteOffsets;

    @Option(
            names = "--validate-regex",
            paramLabel = "<regex>",
            description = "Check that this is a valid RE2 regular expression, as brokers require.")
    private @Nullable String validateRegex;

    @Option(names = "--group", paramLabel = "<group>", description = "The group; may be given repeatedly.")
    private final List<String> groups = new ArrayList<>();

    @Option(names = "--all-groups", description = "All consumer groups.")
    private boolean allGroups;

    @Option(
            names = "--topic",
            paramLabel = "<topic[:0,1]>",
            description = "A topic, optionally with partitions, whose offsets to reset or delete; may be given"
                    + " repeatedly.")
    private final List<String> topics = new ArrayList<>();

    @Option(
            names = "--all-topics",
            description = "Reset the offsets of all topics for which the group has committed offsets.")
    private boolean allTopics;

    @Option(names = "--offsets", description = "Describe offsets and lag (the default).")
    private boolean offsets;

    @Option(names = "--members", description = "Describe the members.")
    private boolean members;

    @Option(
            names = "--state",
            arity = "0..1",
            fallbackValue = "",
            paramLabel = "<state,...>",
            description = "Describe the group state. With --list: show states, or only groups in the given states.")
    private @Nullable String state;

    @Option(
            names = "--type",
            arity = "0..1",
            fallbackValue = "",
            paramLabel = "<type,...>",
            description = "With --list: show types, or only groups of the given types (classic, consumer).")
    private @Nullable String type;

    @Option(names = "--verbose", description = "Also show epochs and assignments.")
    private boolean verbose;

    @Option(names = "--timeout", paramLabel = "<ms>", description = "The timeout of each request (default: 30000).")
    private int timeoutMs = 30_000;

    @Option(names = "--dry-run", description = "Only show what a reset would do.")
    private boolean dryRun;

    @Option(names = "--execute", description = "Reset the offsets.")
    private boolean execute;

    @Option(names = "--export", description = "Show a reset's result as CSV, for --from-file.")
    private boolean export;

    @Option(names = "--to-current", description = "Reset to the current committed offsets.")
    private boolean toCurrent;

    @Mixin
    private final ResetTarget target = new ResetTarget();

    public static void main(String[] args) {
        Launcher.runAndExit(new ConsumerGroupsCommand(), args);
    }

    @Override
    public Integer call() throws Exception {
        if (resetOffsets && !execute && !dryRun) {
            err().println(ConsumerGroupValidator.NO_EXECUTE);
        }
        Optional<String> validationError = ConsumerGroupValidator.validationError(this::isGiven);
        if (validationError.isPresent()) {
            throw usage(validationError.get());
        }
        if (validateRegex != null) {
            validate(validateRegex);
            return 0;
        }
        try (GroupClient client = new GroupClient(connection.connect(), timeoutMs)) {
            try {
                run(client);
            } catch (ExecutionException | KafkaException e) {
                fail(e.getMessage() + client.timeoutHint(e));
            }
        } catch (KafkaException e) {
            fail(String.valueOf(e.getMessage()));
        }
        return 0;
    }

    /** Prints to standard output and exits with 0, as scripts expect from Apache's command. */
    private void fail(String reason) {
        out().printf("%nError: Executing consumer group command failed due to %s%n", reason);
    }

    private void validate(String regex) {
        try {
            Pattern.compile(regex);
            out().printf("The regular expression `%s` is valid.%n", regex);
        } catch (PatternSyntaxException e) {
            out().printf("The regular expression `%s` is invalid: %s.%n", regex, e.getDescription());
        }
    }

    private void run(GroupClient client) throws ExecutionException, InterruptedException {
        if (list) {
            GroupLister lister = GroupLister.of(state, type);
            lister.lines(client.list(lister.listOptions())).forEach(out()::println);
        } else if (deleteOffsets) {
            if (groups.size() > 1) {
                throw new CommandException("Found multiple arguments for option group, but you asked for only one");
            }
            new GroupRemover(client, out()).deleteOffsets(groups.getFirst(), topicArguments());
        } else {
            List<String> wanted = allGroups ? client.allGroups() : groups;
            if (describe) {
                new GroupDescriber(client, out(), err(), verbose).describe(wanted, view());
            } else if (delete) {
                new GroupRemover(client, out()).delete(wanted);
            } else {
                reset(client, wanted);
            }
        }
    }

    private View view() {
        if (state != null && !state.isEmpty()) {
            throw usage("Option [describe] does not take a value for [state]");
        }
        if (members) {
            return View.MEMBERS;
        }
        return state == null ? View.OFFSETS : View.STATE;
    }

    private List<TopicArgument> topicArguments() {
        return topics.stream().map(TopicArgument::parse).toList();
    }

    private void reset(GroupClient client, List<String> wanted) throws ExecutionException, InterruptedException {
        OffsetReset reset = new OffsetReset(client, out(), err(), allTopics ? null : topicArguments(), execute);
        var plans = reset.reset(
                wanted,
                target.strategy(groups.size() == 1 ? groups.getFirst() : "")
                        .orElse(_ -> new ResetStrategy.ToCurrent()));
        if (export) {
            OffsetCsv.lines(plans, wanted.size() > 1).forEach(out()::println);
            out().println();
        } else {
            print(plans);
        }
    }

    private void print(Map<String, Map<TopicPartition, Long>> plans) {
        out().println();
        line("GROUP", "TOPIC", "PARTITION", "NEW-OFFSET");
        plans.forEach((group, plan) ->
                plan.forEach((partition, offset) -> line(group, partition.topic(), partition.partition(), offset)));
    }

    private void line(Object group, Object topic, Object partition, Object offset) {
        out().println("%-15s %-15s %-10s %s".formatted(group, topic, partition, offset));
    }
}
