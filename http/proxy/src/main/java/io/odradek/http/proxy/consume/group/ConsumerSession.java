package io.odradek.http.proxy.consume.group;

import io.odradek.client.ClientLibrary;
import io.odradek.common.http.Operation;
import io.odradek.common.http.Permission;
import io.odradek.common.http.ResourceType;
import io.odradek.http.proxy.client.KafkaErrors;
import io.odradek.http.proxy.fetch.Deadline;
import io.odradek.http.proxy.fetch.Fetcher;
import io.odradek.http.proxy.fetch.PositionLostException;
import io.odradek.http.proxy.fetch.RecordSink;
import io.odradek.http.server.HttpError;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** What an instance consumes, and the rules for changing that. Confined to the holder of the instance's lock. */
final class ConsumerSession {
    private static final Duration PATTERN_REFRESH = Duration.ofSeconds(3);

    /** How long a rebalance waits for the client to commit the records that it was given. */
    private static final Duration COMMIT_GRACE = Duration.ofSeconds(30);

    private enum Mode {
        NONE,
        TOPICS,
        PATTERN,
        ASSIGNED
    }

    private interface OffsetLookup {
        Map<Integer, Long> offsets(String topic, List<Integer> partitions) throws InterruptedException;
    }

    private final GroupMember member;
    private final Fetcher fetcher;
    private final InstanceOptions options;
    private final Map<TopicPartition, Long> uncommitted = new HashMap<>();
    private Mode mode = Mode.NONE;
    private @Nullable TopicPattern pattern;
    private Deadline patternRefreshAt = Deadline.now();
    private Deadline commitGraceEnd = Deadline.now();

    /** An instance that has never polled stays out of its group, where it would only hold partitions. */
    private boolean started;

    ConsumerSession(GroupMember member, Fetcher fetcher, InstanceOptions options) {
        this.member = member;
        this.fetcher = fetcher;
        this.options = options;
    }

    static Permission readTopic(String topic) {
        return new Permission(Operation.READ, ResourceType.TOPIC, topic);
    }

    GroupMember member() {
        return member;
    }

    Fetcher fetcher() {
        return fetcher;
    }

    /** The topics that the client named. Those of a pattern are filtered instead. */
    Set<String> namedTopics() {
        return switch (mode) {
            case NONE, PATTERN -> Set.of();
            case TOPICS -> member.subscription();
            case ASSIGNED -> topicsOf(member.assignment());
        };
    }

    void subscribe(Set<String> topics) {
        if (topics.isEmpty()) {
            unsubscribe();
        } else {
            enter(Mode.TOPICS);
            member.subscribe(topics);
        }
    }

    void subscribe(TopicPattern next, Predicate<Permission> allowed) {
        enter(Mode.PATTERN);
        pattern = next;
        patternRefreshAt = Deadline.now();
        refreshPattern(allowed);
    }

    void assign(Set<TopicPartition> partitions) {
        if (partitions.isEmpty()) {
            unsubscribe();
        } else {
            enter(Mode.ASSIGNED);
            member.assign(partitions);
        }
    }

    void unsubscribe() {
        member.unsubscribe();
        mode = Mode.NONE;
        pattern = null;
        started = false;
    }

    /** Drops the topics of a pattern that may no longer be read, and every 3 s looks for new ones. */
    void refreshPattern(Predicate<Permission> allowed) {
        if (pattern == null) {
            return;
        }
        Collection<String> candidates = member.subscription();
        if (patternRefreshAt.hasPassed()) {
            candidates = member.listTopics().stream().filter(pattern::matches).toList();
            patternRefreshAt = Deadline.after(PATTERN_REFRESH);
        }
        member.subscribe(candidates.stream()
                .filter(topic -> allowed.test(readTopic(topic)))
                .collect(Collectors.toSet()));
    }

    /** Takes one step towards records. Returns false if the sink refused one. */
    boolean poll(RecordSink sink) throws IOException, InterruptedException {
        if (mode == Mode.NONE) {
            throw new HttpError(
                    ConsumerErrors.ILLEGAL_STATE,
                    "The consumer has no subscription and no assignment; POST one of them first.");
        }
        started = true;
        member.poll(true);
        try {
            return (member.isJoining() && fetcher.positions().isEmpty()) || fetcher.poll(sink);
        } catch (PositionLostException e) {
            switch (options.offsetReset()) {
                case EARLIEST -> seekToEdge(Set.of(e.partition()), ClientLibrary.EARLIEST);
                case LATEST -> seekToEdge(Set.of(e.partition()), ClientLibrary.LATEST);
                case NONE -> throw e;
            }
            return true;
        }
    }

    /** @param nextOffsets the offset after the last returned record of each partition */
    void recordsReturned(Map<TopicPartition, Long> nextOffsets) {
        if (!options.autoCommit()) {
            uncommitted.keySet().retainAll(member.assignment());
            uncommitted.putAll(nextOffsets);
            commitGraceEnd = Deadline.after(COMMIT_GRACE);
        }
    }

    /** Between requests, so that an instance whose client is busy does not block its group's rebalance. */
    void pollInBackground() throws InterruptedException {
        if (fetcher.isFetching()) {
            fetcher.discardResponses();
        }
        if (started && (uncommitted.isEmpty() || commitGraceEnd.hasPassed())) {
            member.poll(false);
        }
    }

    void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        started |= !offsets.isEmpty();
        member.commit(offsets);
        offsets.forEach((partition, committed) ->
                uncommitted.computeIfPresent(partition, (_, next) -> next > committed.offset() ? next : null));
    }

    /** A timestamp overrides an offset of the same partition. A request that fails moves no position. */
    void seek(Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> timestamps) throws InterruptedException {
        requireAssigned(offsets.keySet());
        requireAssigned(timestamps.keySet());
        Map<Long, List<TopicPartition>> byTime = new HashMap<>();
        timestamps.forEach((partition, time) ->
                byTime.computeIfAbsent(time, _ -> new ArrayList<>()).add(partition));
        Map<TopicPartition, Long> positions = new HashMap<>(offsets);
        for (Map.Entry<Long, List<TopicPartition>> each : byTime.entrySet()) {
            positions.putAll(
                    lookUp(each.getValue(), (topic, numbers) -> fetcher.offsetsAtTime(topic, numbers, each.getKey())));
        }
        positions.forEach(member::seek);
    }

    /** No partitions stand for all assigned ones, as in Kafka's consumer. */
    void seekToEdge(Set<TopicPartition> named, long timestamp) throws InterruptedException {
        requireAssigned(named);
        Set<TopicPartition> partitions = named.isEmpty() ? member.assignment() : named;
        lookUp(partitions, (topic, numbers) -> fetcher.listOffsets(topic, numbers, timestamp))
                .forEach(member::seek);
    }

    private Map<TopicPartition, Long> lookUp(Collection<TopicPartition> partitions, OffsetLookup lookup)
            throws InterruptedException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (String topic : topicsOf(partitions)) {
            int count = fetcher.describe(topic)
                    .orElseThrow(() -> KafkaErrors.topicNotFound(topic))
                    .partitionCount();
            List<Integer> numbers = partitions.stream()
                    .filter(each -> each.topic().equals(topic))
                    .map(TopicPartition::partition)
                    .toList();
            numbers.stream().filter(each -> each >= count).findFirst().ifPresent(missing -> {
                throw KafkaErrors.partitionNotFound(topic, missing, count);
            });
            lookup.offsets(topic, numbers)
                    .forEach((partition, offset) -> offsets.put(new TopicPartition(topic, partition), offset));
        }
        return offsets;
    }

    static Set<String> topicsOf(Collection<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).collect(Collectors.toCollection(TreeSet::new));
    }

    private void requireAssigned(Set<TopicPartition> partitions) {
        started = true;
        member.awaitAssignment();
        Set<TopicPartition> assigned = member.assignment();
        for (TopicPartition partition : partitions) {
            if (!assigned.contains(partition)) {
                throw new HttpError(
                        ConsumerErrors.ILLEGAL_STATE, "Partition " + partition + " is not assigned to this consumer.");
            }
        }
    }

    private void enter(Mode next) {
        if (mode != Mode.NONE && mode != next) {
            throw new HttpError(
                    ConsumerErrors.ILLEGAL_STATE,
                    "A list of topics, a pattern and an assignment exclude each other; DELETE the subscription first.");
        }
        mode = next;
    }
}
