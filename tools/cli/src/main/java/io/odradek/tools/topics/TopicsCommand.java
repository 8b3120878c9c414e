package io.odradek.tools.topics;

import io.odradek.tools.cli.AdminConnection;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.cli.TopicPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-topics.sh}: creates, lists, describes, alters, deletes and restores topics. */
@Command(name = "kafka-topics.sh", sortOptions = false, description = "Create, delete, describe, or change a topic.")
public final class TopicsCommand extends Tool {

    private static final int PARTITIONS_PER_RESPONSE = 2000;

    @Mixin
    private final AdminConnection connection = new AdminConnection();

    @Option(names = "--list", description = "List the topics.")
    private boolean list;

    @Option(names = "--describe", description = "Show topics and their partitions.")
    @SuppressWarnings("UnusedVariable") // Only checked for presence; describe is the action that remains.
    private boolean describe;

    @Option(names = "--create", description = "Create a topic.")
    private boolean create;

    @Option(names = "--alter", description = "Increase the number of partitions.")
    private boolean alter;

    @Option(names = "--delete", description = "Delete topics.")
    private boolean delete;

    @Option(names = "--list-deleted", description = "List the deleted topics that can be restored.")
    private boolean listDeleted;

    @Option(names = "--restore", description = "Restore deleted topics with their records, configs and group offsets.")
    private boolean restore;

    @Option(names = "--purge", description = "Remove the deleted topics with this name, pattern or id for good.")
    private boolean purge;

    @Option(names = "--restore-as", paramLabel = "<topic>", description = "Restore the topic under this name.")
    private @Nullable String restoreAs;

    @Option(
            names = "--accept-data-loss",
            description = "Restore the topic even if some partitions have no complete replica left.")
    private boolean acceptDataLoss;

    @Option(
            names = "--topic",
            paramLabel = "<topic>",
            description = "The topic; except for --create, a regular expression for topics. For --restore and --purge,"
                    + " a legal topic name matches only itself.")
    private @Nullable String topic;

    @Option(
            names = "--topic-id",
            paramLabel = "<uuid>",
            description = "The topic to describe, restore or purge, by its id.")
    private @Nullable String topicId;

    @Option(names = "--partitions", paramLabel = "<n>", description = "The number of partitions.")
    private @Nullable Integer partitions;

    @Option(
            names = "--replication-factor",
            paramLabel = "<n>",
            description = "The number of replicas of each partition.")
    private @Nullable Integer replicationFactor;

    @Option(
            names = "--replica-assignment",
            paramLabel = "<1:2,2:3,...>",
            description = "The brokers of each partition, instead of an automatic placement.")
    private @Nullable String replicaAssignment;

    @Option(
            names = "--config",
            paramLabel = "<name=value>",
            description = "A config override of the new or restored topic; may be given several times.")
    private final List<String> configs = new ArrayList<>();

    @Option(
            names = "--delete-config",
            paramLabel = "<name>",
            description = "No longer supported; use kafka-configs.sh.")
    private final List<String> deletedConfigs = new ArrayList<>();

    @Option(names = "--if-exists", description = "Do nothing, and succeed, when there is no such topic.")
    private boolean ifExists;

    @Option(names = "--if-not-exists", description = "Succeed when the topic to create is already there.")
    private boolean ifNotExists;

    @Option(names = "--exclude-internal", description = "Exclude internal topics.")
    private boolean excludeInternal;

    @Option(names = "--topics-with-overrides", description = "Describe only topics with config overrides.")
    private boolean topicsWithOverrides;

    @Option(
            names = "--under-replicated-partitions",
            description = "Describe only partitions with a replica that is not in sync.")
    private boolean underReplicated;

    @Option(
            names = "--under-min-isr-partitions",
            description = "Describe only partitions whose ISR is smaller than min.insync.replicas.")
    private boolean underMinIsr;

    @Option(
            names = "--at-min-isr-partitions",
            description = "Describe only partitions whose ISR size equals min.insync.replicas.")
    private boolean atMinIsr;

    @Option(names = "--unavailable-partitions", description = "Describe only partitions without a live leader.")
    private boolean unavailable;

    @Option(
            names = "--partition-size-limit-per-response",
            paramLabel = "<n>",
            description = "The maximum number of partitions per response.")
    private int partitionsPerResponse = PARTITIONS_PER_RESPONSE;

    public static void main(String[] args) {
        Launcher.runAndExit(new TopicsCommand(), args);
    }

    @Override
    public Integer call() {
        Optional<String> validationError = TopicsOptionValidator.validationError(this::isGiven);
        if (validationError.isPresent()) {
            throw usage(validationError.get());
        }
        if (!deletedConfigs.isEmpty()) {
            err().println(
                            "delete-config option is no longer supported and deprecated since version 4.0. The config will be fully removed in future releases.");
        }
        try (Admin admin = connection.connect()) {
            return run(admin);
        }
    }

    private int run(Admin admin) {
        TopicActions actions = new TopicActions(admin, out(), err());
        DeletedTopicActions deleted = new DeletedTopicActions(admin, out(), err());
        var selection = new DeletedTopicActions.Selection(topic, topicId);
        try {
            if (create) {
                actions.create(creation(), ifNotExists);
            } else if (alter) {
                actions.alter(required(topic), required(partitions), replicaAssignment, ifExists);
            } else if (delete) {
                actions.delete(required(topic), ifExists);
            } else if (list) {
                actions.list(pattern());
            } else if (listDeleted) {
                deleted.list(pattern());
            } else if (restore) {
                Map<String, String> overrides = new TreeMap<>();
                settings().forEach((key, value) -> overrides.put(key.toString(), value.toString()));
                deleted.restore(selection, restoreAs, overrides, acceptDataLoss);
            } else if (purge) {
                deleted.purge(selection, ifExists);
            } else {
                new TopicDescriber(admin, out(), err(), report(), partitionsPerResponse)
                        .describe(topicsToDescribe(actions));
            }
            return 0;
        } catch (Exception e) {
            out().println("Error while executing topic command : " + Launcher.errorMessage(e));
            return 1;
        }
    }

    private TopicActions.Creation creation() {
        return new TopicActions.Creation(required(topic), partitions, replicationFactor, replicaAssignment, settings());
    }

    private Properties settings() {
        Properties settings = new Properties();
        for (String config : configs) {
            if (!config.contains("=")) {
                throw new CommandException(
                        "requirement failed: Invalid topic config: all configs to be added must be in the format \"key=val\".");
            }
            settings.putAll(PropertyArguments.parse(List.of(config)));
        }
        return settings;
    }

    private TopicReport report() {
        return new TopicReport(topicsWithOverrides, underReplicated, underMinIsr, atMinIsr, unavailable);
    }

    private TopicPattern pattern() {
        return new TopicPattern(topic, excludeInternal);
    }

    private List<String> topicsToDescribe(TopicActions actions) throws Exception {
        if (topicId == null) {
            return actions.existing(topic == null ? "" : topic, pattern(), ifExists || topic == null);
        }
        Uuid id = Uuid.fromString(topicId);
        List<String> names = actions.listings().stream()
                .filter(listing -> listing.topicId().equals(id))
                .map(TopicListing::name)
                .toList();
        if (names.isEmpty() && !ifExists) {
            throw new CommandException("TopicId '%s' does not exist as expected".formatted(topicId));
        }
        return names;
    }

    private static <T> T required(@Nullable T option) {
        if (option == null) {
            throw new IllegalStateException("Option validation accepted a missing required option");
        }
        return option;
    }
}
