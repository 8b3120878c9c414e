package io.odradek.tools.topics;

import io.odradek.common.id.KafkaUuid;
import io.odradek.common.undelete.DeletedTopicSummary;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.TablePrinter;
import io.odradek.tools.cli.TopicPattern;
import io.odradek.tools.state.DeletedTopicsClient;
import io.odradek.tools.state.TopicPurger;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;

/** Lists, restores and purges deleted topics. */
final class DeletedTopicActions {
    private static final List<String> HEADERS =
            List.of("TOPIC", "TOPIC-ID", "PARTITIONS", "BYTES", "DELETED", "EXPIRES", "STATUS");

    private final DeletedTopicsClient client;
    private final TopicPurger purges;
    private final PrintWriter out;
    private final PrintWriter err;

    DeletedTopicActions(Admin admin, PrintWriter out, PrintWriter err) {
        this.client = new DeletedTopicsClient(admin);
        this.purges = new TopicPurger(admin);
        this.out = out;
        this.err = err;
    }

    /**
     * Selects deleted topics by name or {@link TopicPattern}, by id, or by both. A legal name is not a pattern, so that
     * purging {@code a.b} spares {@code a-b}.
     */
    record Selection(@Nullable String name, @Nullable String id) {
        private static final Pattern LEGAL_NAME = Pattern.compile("[a-zA-Z0-9._-]+");

        List<DeletedTopicSummary> filter(List<DeletedTopicSummary> topics) {
            Predicate<String> names =
                    name != null && LEGAL_NAME.matcher(name.strip()).matches()
                            ? name.strip()::equals
                            : new TopicPattern(name, false)::matches;
            return topics.stream()
                    .filter(topic -> names.test(topic.name())
                            && (id == null || id.strip().equals(KafkaUuid.print(topic.id()))))
                    .toList();
        }

        @Override
        public String toString() {
            return (name == null ? "" : " '" + name + "'") + (id == null ? "" : " with id " + id);
        }
    }

    void list(TopicPattern pattern) throws Exception {
        DeletedTopicsClient.Listing listing = client.list().get();
        print(listing.topics().stream()
                .filter(topic -> pattern.matches(topic.name()))
                .toList());
        whyOff(listing).ifPresent(err::println);
    }

    private void print(List<DeletedTopicSummary> topics) {
        TablePrinter.print(
                out, HEADERS, topics.stream().map(DeletedTopicActions::row).toList());
    }

    private static List<String> row(DeletedTopicSummary topic) {
        return List.of(
                topic.name(),
                KafkaUuid.print(topic.id()),
                Integer.toString(topic.partitions()),
                Long.toString(topic.bytes()),
                time(topic.deletedMs()),
                topic.expiresMs() == Long.MAX_VALUE ? "never" : time(topic.expiresMs()),
                topic.status());
    }

    private static String time(long epochMs) {
        return Instant.ofEpochMilli(epochMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static Optional<String> whyOff(DeletedTopicsClient.Listing listing) {
        if (listing.retentionMs() > 0) {
            return Optional.empty();
        }
        return Optional.of("A topic that is deleted now cannot be restored. "
                + (listing.warning().isEmpty() ? "Set deleted.topic.retention.ms to change that." : listing.warning()));
    }

    /**
     * Restores each selected topic, even if others fail.
     *
     * @param newName null for the name that it had
     */
    void restore(Selection selection, @Nullable String newName, Map<String, String> configs, boolean acceptDataLoss)
            throws Exception {
        Map<String, List<DeletedTopicSummary>> byName = find(selection, false).stream()
                .collect(Collectors.groupingBy(DeletedTopicSummary::name, TreeMap::new, Collectors.toList()));
        if (newName != null && byName.size() > 1) {
            throw new CommandException(
                    "--restore-as needs a single topic, but --topic matches %d.".formatted(byName.size()));
        }
        int failed = 0;
        for (var topic : byName.entrySet()) {
            try {
                restoreOne(topic.getValue(), newName, configs, acceptDataLoss);
            } catch (CommandException | ExecutionException e) {
                // After a timeout, each further topic would wait as long.
                if (byName.size() == 1 || Launcher.cause(e) instanceof TimeoutException) {
                    throw e;
                }
                err.printf("Failed to restore topic %s: %s%n", topic.getKey(), Launcher.errorMessage(e));
                failed++;
            }
        }
        if (failed > 0) {
            throw new CommandException("Failed to restore %d of %d topics.".formatted(failed, byName.size()));
        }
    }

    /** @param found the selected topics of one name */
    private void restoreOne(
            List<DeletedTopicSummary> found,
            @Nullable String newName,
            Map<String, String> configs,
            boolean acceptDataLoss)
            throws ExecutionException, InterruptedException {
        if (found.size() > 1) {
            print(found);
            throw new CommandException(
                    "%d deleted topics have this name. Choose one with --topic-id.".formatted(found.size()));
        }
        DeletedTopicSummary topic = found.getFirst();
        String name = newName == null ? topic.name() : newName.strip();
        try {
            client.restore(topic.address(), name, configs, acceptDataLoss).get();
        } catch (ExecutionException e) {
            if (Launcher.cause(e) instanceof TopicExistsException) {
                throw new CommandException(
                        "Topic '%s' already exists; a client may have created it again. Delete it first, or choose another name with --restore-as."
                                .formatted(name));
            }
            throw e;
        }
        out.printf("Restored topic %s%s.%n", topic.name(), name.equals(topic.name()) ? "" : " as " + name);
        if (topic.offlinePartitions() > 0) {
            err.printf(
                    "%d of its partitions have no leader until an offline broker returns.%n",
                    topic.offlinePartitions());
        }
    }

    void purge(Selection selection, boolean ifExists) throws Exception {
        List<DeletedTopicSummary> found = find(selection, ifExists);
        if (found.isEmpty()) {
            return;
        }
        List<String> pending =
                purges.purge(found.stream().map(DeletedTopicSummary::address).toList());
        found.forEach(topic -> out.printf("Purged topic %s with id %s.%n", topic.name(), KafkaUuid.print(topic.id())));
        pending.forEach(err::println);
    }

    private List<DeletedTopicSummary> find(Selection selection, boolean mayBeEmpty) throws Exception {
        DeletedTopicsClient.Listing listing = client.list().get();
        List<DeletedTopicSummary> found = selection.filter(listing.topics());
        if (found.isEmpty() && !mayBeEmpty) {
            throw new CommandException("There is no deleted topic%s; see --list-deleted.%s"
                    .formatted(
                            selection,
                            whyOff(listing).map(reason -> " " + reason).orElse("")));
        }
        return found;
    }
}
