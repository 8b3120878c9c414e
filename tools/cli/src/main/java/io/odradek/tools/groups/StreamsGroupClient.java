package io.odradek.tools.groups;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Blocking admin operations on streams groups and their internal topics. */
record StreamsGroupClient(GroupClient client, PrintWriter out) {
    /** The offsets of one input partition of an active task. */
    record TaskProgress(TopicPartition partition, Optional<OffsetAndMetadata> commit, long start, long end) {
        long lag() {
            return end - commit.map(OffsetAndMetadata::offset).orElse(start);
        }
    }

    StreamsGroupDescription describe(String group, boolean withTopology)
            throws ExecutionException, InterruptedException {
        var options = client.withTimeout(new DescribeStreamsGroupsOptions()).includeTopologyDescription(withTopology);
        return client.admin()
                .describeStreamsGroups(List.of(group), options)
                .all()
                .get()
                .values()
                .iterator()
                .next();
    }

    /** Empty if there is no streams group of that name. */
    Optional<StreamsGroupDescription> find(String group) throws ExecutionException, InterruptedException {
        try {
            return Optional.of(describe(group, false));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Whether the group has committed offsets in the topic of each of the partitions. */
    boolean hasOffsetsFor(String group, Collection<TopicPartition> partitions)
            throws ExecutionException, InterruptedException {
        Set<String> read = client.committed(group).keySet().stream()
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
        return partitions.stream().map(TopicPartition::topic).allMatch(read::contains);
    }

    List<TaskProgress> progress(StreamsGroupDescription group) throws ExecutionException, InterruptedException {
        Set<TopicPartition> partitions = activePartitions(group);
        // The topics of one subtopology need not have as many partitions as it has tasks.
        var topics = partitions.stream()
                .map(p -> new TopicArgument(p.topic(), List.of()))
                .distinct()
                .toList();
        partitions.retainAll(OffsetReset.partitions(client, topics));
        var starts = client.offsets(partitions, OffsetSpec.earliest());
        var ends = client.offsets(partitions, OffsetSpec.latest());
        var commits = client.committed(group.groupId());
        return partitions.stream()
                .map(p -> new TaskProgress(
                        p, Optional.ofNullable(commits.get(p)), starts.getOrDefault(p, 0L), ends.getOrDefault(p, 0L)))
                .toList();
    }

    private static Set<TopicPartition> activePartitions(StreamsGroupDescription group) {
        Map<String, List<String>> sources = new HashMap<>();
        for (var part : group.subtopologies()) {
            sources.put(
                    part.subtopologyId(),
                    Stream.concat(part.sourceTopics().stream(), part.repartitionSourceTopics().keySet().stream())
                            .toList());
        }
        Set<TopicPartition> partitions = new TreeSet<>(PartitionProgress.BY_NAME);
        for (var member : group.members()) {
            for (var tasks : member.assignment().activeTasks()) {
                for (String topic : sources.getOrDefault(tasks.subtopologyId(), List.of())) {
                    tasks.partitions().forEach(index -> partitions.add(new TopicPartition(topic, index)));
                }
            }
        }
        return partitions;
    }

    /**
     * The group's changelog and repartition topics, except those that are also source topics or lack the Streams naming
     * pattern.
     */
    Set<String> internalTopics(String group) throws ExecutionException, InterruptedException {
        var parts = find(group).map(StreamsGroupDescription::subtopologies).orElse(List.of());
        Set<String> topics = new TreeSet<>();
        for (var part : parts) {
            topics.addAll(part.repartitionSourceTopics().keySet());
            topics.addAll(part.stateChangelogTopics().keySet());
        }
        parts.forEach(part -> part.sourceTopics().forEach(topics::remove));
        for (String topic : List.copyOf(topics)) {
            if (!ApplicationReset.isInternal(group, topic)) {
                out.printf(
                        "%nError: The internal topic '%s' is not inferred as internal and thus will not be deleted with the group '%s'.%n",
                        topic, group);
                topics.remove(topic);
            }
        }
        return topics;
    }

    /** Returns the failure if any topic could not be deleted. */
    Optional<Throwable> deleteTopics(Collection<String> topics) throws InterruptedException {
        var result = client.admin().deleteTopics(topics, client.withTimeout(new DeleteTopicsOptions()));
        return Optional.ofNullable(GroupRemover.failure(result.all()));
    }

    /** Deletes the internal topics of deleted groups, and prints the outcome. */
    void deleteTopicsOf(Map<String, Set<String>> groups) throws InterruptedException {
        List<String> done = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (var group : groups.entrySet()) {
            deleteTopics(group.getValue())
                    .ifPresentOrElse(
                            failure -> failures.add(
                                    "* Internal topics of the streams group '%s' could not be deleted due to: %s"
                                            .formatted(group.getKey(), failure)),
                            () -> done.add(group.getKey()));
        }
        if (!done.isEmpty()) {
            out.printf(
                    "Deletion of associated internal topics of the streams groups (%s) was successful.%n",
                    GroupRemover.quoted(done));
        }
        if (!failures.isEmpty()) {
            out.printf("%nError: Deletion of some associated internal topics failed:%n");
            failures.forEach(out::println);
        }
    }
}
