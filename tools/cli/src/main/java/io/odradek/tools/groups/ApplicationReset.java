package io.odradek.tools.groups;

import io.odradek.tools.cli.CommandException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.common.TopicPartition;

/**
 * Resets a Kafka Streams application: resets its group's offsets and deletes its internal topics.
 *
 * @param group the application id
 */
record ApplicationReset(GroupClient client, PrintWriter out, PrintWriter err, String group, boolean dryRun) {

    /**
     * Fails if the group has members.
     *
     * @param force whether to remove the members instead
     */
    void requireInactive(boolean force) throws ExecutionException, InterruptedException {
        Optional<ConsumerGroupDescription> found = client.find(group);
        if (found.isEmpty() || found.get().members().isEmpty()) {
            return;
        }
        if (!force) {
            String members = found.get().members().stream()
                    .map(MemberDescription::consumerId)
                    .sorted()
                    .collect(Collectors.joining(", "));
            throw new CommandException(
                    "Consumer group '%s' is still active and has following members: [%s]. Make sure to stop all running application instances before running the reset tool. You can use option '--force' to remove active members from the group."
                            .formatted(group, members));
        }
        out.println("Force deleting all active members in the group: " + group);
        if (!dryRun) {
            client.admin()
                    .removeMembersFromConsumerGroup(
                            group, client.withTimeout(new RemoveMembersFromConsumerGroupOptions()))
                    .all()
                    .get();
        }
    }

    /** Skips topics that do not exist, and returns whether all did. */
    boolean resetOffsets(List<String> inputs, List<String> intermediates, ResetStrategy strategy)
            throws ExecutionException, InterruptedException {
        if (inputs.isEmpty() && intermediates.isEmpty()) {
            out.println("No input or intermediate topics specified. Skipping seek.");
            return true;
        }
        if (!inputs.isEmpty()) {
            out.println("Reset-offsets for input topics " + inputs);
        }
        if (!intermediates.isEmpty()) {
            out.println("Seek-to-end for intermediate topics " + intermediates);
        }
        Set<String> existing = topics();
        boolean inputsExist = reportMissing("input", inputs, existing);
        boolean intermediatesExist = reportMissing("intermediate", intermediates, existing);
        Map<TopicPartition, Long> plan = new TreeMap<>(PartitionProgress.BY_NAME);
        plan.putAll(plan(partitions(inputs, existing), strategy));
        if (!plan.isEmpty()) {
            out.printf("Following input topics offsets will be reset to (for consumer group %s)%n", group);
            plan.forEach((partition, offset) -> out.printf(
                    "Topic: %s Partition: %d Offset: %d%n", partition.topic(), partition.partition(), offset));
        }
        Map<TopicPartition, Long> ends = client.offsets(partitions(intermediates, existing), OffsetSpec.latest());
        if (!ends.isEmpty()) {
            out.printf("Following intermediate topics offsets will be reset to end (for consumer group %s)%n", group);
            ends.keySet().forEach(partition -> out.println("Topic: " + partition.topic()));
            plan.putAll(ends);
        }
        if (!dryRun && !plan.isEmpty()) {
            client.commit(group, plan);
        }
        out.println("Done.");
        return inputsExist && intermediatesExist;
    }

    private Set<String> topics() throws ExecutionException, InterruptedException {
        return client.admin()
                .listTopics(client.withTimeout(new ListTopicsOptions()))
                .names()
                .get();
    }

    private boolean reportMissing(String kind, List<String> topics, Set<String> existing) {
        List<String> missing =
                topics.stream().filter(topic -> !existing.contains(topic)).toList();
        if (!missing.isEmpty()) {
            out.printf("Following %s topics are not found, skipping them%n", kind);
            missing.forEach(topic -> out.println("Topic: " + topic));
        }
        return missing.isEmpty();
    }

    private Collection<TopicPartition> partitions(List<String> topics, Set<String> existing)
            throws ExecutionException, InterruptedException {
        List<TopicPartition> all = new ArrayList<>();
        client.topics(topics.stream().filter(existing::contains).toList())
                .forEach((name, topic) ->
                        topic.partitions().forEach(p -> all.add(new TopicPartition(name, p.partition()))));
        return all;
    }

    private Map<TopicPartition, Long> plan(Collection<TopicPartition> partitions, ResetStrategy strategy)
            throws ExecutionException, InterruptedException {
        ResetStrategy effective = strategy;
        if (strategy instanceof ResetStrategy.FromFile(Map<TopicPartition, Long> offsets)) {
            Map<TopicPartition, Long> some = new TreeMap<>(PartitionProgress.BY_NAME);
            some.putAll(offsets);
            some.keySet().retainAll(partitions);
            effective = new ResetStrategy.FromFile(some);
        }
        return new ResetPlanner(client, out, err).plan(group, partitions, effective);
    }

    /**
     * @param only the internal topics to delete; empty for all
     */
    void deleteInternalTopics(List<String> only) throws ExecutionException, InterruptedException {
        Set<String> internal = topics().stream()
                .filter(topic -> isInternal(group, topic))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!internal.containsAll(only)) {
            throw new CommandException(
                    "Invalid topic specified in the --internal-topics option. Ensure that the topics specified are all internal topics. Do a dry run without the --internal-topics option to see the list of all internal topics that can be deleted.");
        }
        Collection<String> deleted = only.isEmpty() ? internal : only;
        out.printf("Deleting %s internal topics %s%n", only.isEmpty() ? "inferred" : "specified", deleted);
        if (!dryRun) {
            client.admin()
                    .deleteTopics(deleted, client.withTimeout(new DeleteTopicsOptions()))
                    .all()
                    .get();
        }
        out.println("Done.");
    }

    /** Whether {@code topic} is named like an internal topic of the application. */
    static boolean isInternal(String applicationId, String topic) {
        return topic.startsWith(applicationId + "-")
                && (topic.endsWith("-changelog")
                        || topic.endsWith("-repartition")
                        || topic.endsWith("-subscription-registration-topic")
                        || topic.endsWith("-subscription-response-topic")
                        || topic.matches(".+-KTABLE-FK-JOIN-SUBSCRIPTION-(REGISTRATION|RESPONSE)-\\d+-topic"));
    }
}
