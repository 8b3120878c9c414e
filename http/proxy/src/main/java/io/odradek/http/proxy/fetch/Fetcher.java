package io.odradek.http.proxy.fetch;

import io.odradek.client.Call;
import io.odradek.client.ClientLibrary;
import io.odradek.client.KafkaConnections;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/**
 * Reads a set of partitions from their leaders, and follows leader changes. It keeps no records between polls: what
 * the sink does not take is fetched again, so a position is always just after what was delivered. Confined to one thread
 * at a time.
 */
public final class Fetcher implements AutoCloseable {
    private static final int MIN_FETCH_BYTES = 32 << 10;
    private static final int MAX_FETCH_BYTES = 1 << 20;
    private static final int MAX_WAIT_MS = 250;
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration BACKOFF = Duration.ofMillis(100);
    private static final Duration METADATA_MAX_AGE = Duration.ofSeconds(2);

    private record Requested(Cursor cursor, long offset) {}

    private record PartitionId(UUID topicId, int partition) {}

    private record InFlight(Call call, int round, Map<PartitionId, Requested> partitions) {}

    private final ConnectionPool.Lease lease;
    private final KafkaConnections connections;
    private final TopicLookup lookup;
    private final FetchMemory.Account account;
    private final IsolationLevel isolation;

    /** In the order of the next request. A partition that delivered records moves to the end. */
    private final LinkedHashMap<TopicPartition, Cursor> cursors = new LinkedHashMap<>();

    private final Map<Node, InFlight> inFlight = new HashMap<>();
    private Deadline refreshAt = Deadline.now();
    private int round;
    private boolean starved;

    Fetcher(ConnectionPool.Lease lease, FetchMemory.Account account, IsolationLevel isolation) {
        this.lease = lease;
        this.account = account;
        this.isolation = isolation;
        connections = lease.connections();
        lookup = new TopicLookup(connections);
    }

    /** Requests a topic's layout; empty if the topic does not exist. */
    public Optional<TopicLayout> describe(String topic) throws InterruptedException {
        Optional<TopicLayout> layout = lookup.describe(topic);
        refreshAt = cursors.isEmpty() ? Deadline.after(METADATA_MAX_AGE) : Deadline.now();
        return layout;
    }

    /** The layout as of the last refresh, which polling does every 2 s. */
    public Optional<TopicLayout> layout(String topic) {
        return lookup.layout(topic);
    }

    /** The offsets of a described topic, as ListOffsets returns them for a timestamp. */
    public Map<Integer, Long> listOffsets(String topic, Collection<Integer> partitions, long timestamp)
            throws InterruptedException {
        pause();
        return lookup.listOffsets(topic, partitions, timestamp, isolation);
    }

    /** The offset of each partition's first record with this timestamp or a later one; its end if there is none. */
    public Map<Integer, Long> offsetsAtTime(String topic, Collection<Integer> partitions, long epochMs)
            throws InterruptedException {
        // The end comes first, so that a record that is written between the two requests is not skipped.
        Map<Integer, Long> offsets = new HashMap<>(listOffsets(topic, partitions, ClientLibrary.LATEST));
        listOffsets(topic, partitions, epochMs).forEach((partition, offset) -> {
            if (offset >= 0) {
                offsets.put(partition, offset);
            }
        });
        return offsets;
    }

    /** Adds a partition, or moves its position. */
    public void seek(TopicPartition partition, long offset) {
        cursors.put(partition, new Cursor(partition, offset));
        if (lookup.layout(partition.topic()).isEmpty()) {
            refreshAt = Deadline.now();
        }
    }

    public void remove(TopicPartition partition) {
        cursors.remove(partition);
    }

    /** The next offset of every partition. */
    public Map<TopicPartition, Long> positions() {
        return cursors.values().stream().collect(Collectors.toMap(each -> each.partition, each -> each.offset));
    }

    /** The end of what the isolation level may read, or -1 if no response in this round has reported it. */
    public long endOffset(TopicPartition partition) {
        Cursor cursor = cursors.get(partition);
        return cursor == null ? Cursor.UNKNOWN : cursor.endOffset;
    }

    /** Forgets the end offsets, so that {@link #isCaughtUp} covers everything that was written before this call. */
    public void beginRound() {
        round++;
        starved = false;
        cursors.values().forEach(cursor -> cursor.endOffset = Cursor.UNKNOWN);
    }

    public boolean isCaughtUp() {
        return cursors.values().stream().allMatch(each -> each.endOffset >= 0 && each.offset >= each.endOffset);
    }

    /** Whether a lack of memory has delayed records in this round. */
    public boolean wasStarved() {
        return starved;
    }

    /** Whether a request is in flight, whose response may hold memory until {@link #poll} or {@link #pause}. */
    public boolean isFetching() {
        return !inFlight.isEmpty();
    }

    /** Abandons the requests in flight. */
    public void pause() {
        inFlight.values().forEach(request -> request.call().close());
        inFlight.clear();
    }

    /** Discards the responses that have arrived, without blocking and without new requests. */
    public void discardResponses() throws InterruptedException {
        connections.poll(Duration.ZERO);
        closeDoneCalls();
    }

    /**
     * Sends fetches, waits up to 50 ms, and delivers what has arrived. Returns false if the sink refused an entry.
     *
     * @throws PositionLostException until the partition gets another position, or is removed
     * @throws IOException only from the sink
     */
    public boolean poll(RecordSink sink) throws IOException, InterruptedException {
        if (refreshAt.hasPassed() && !cursors.isEmpty()) {
            Set<String> topics =
                    cursors.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
            refreshAt = Deadline.after(lookup.tryRefresh(topics) ? METADATA_MAX_AGE : BACKOFF);
        }
        sendFetches(Math.clamp(sink.wantedBytes(), MIN_FETCH_BYTES, MAX_FETCH_BYTES));
        try {
            connections.poll(hasDoneCall() ? Duration.ZERO : POLL);
            starved |= connections.isStarved();
            for (InFlight request : List.copyOf(inFlight.values())) {
                if (request.call().isDone() && !handle(request, sink)) {
                    return false;
                }
            }
            return true;
        } catch (FetchMemoryException e) {
            starved = true;
            closeDoneCalls();
            Thread.sleep(BACKOFF);
            return true;
        } finally {
            closeDoneCalls();
        }
    }

    private boolean hasDoneCall() {
        return inFlight.values().stream().anyMatch(request -> request.call().isDone());
    }

    private void closeDoneCalls() {
        inFlight.values().stream().map(InFlight::call).filter(Call::isDone).forEach(Call::close);
        inFlight.values().removeIf(request -> request.call().isDone());
    }

    @Override
    public void close() {
        pause();
        lease.close();
    }

    private void sendFetches(int maxBytes) {
        Map<Node, List<Cursor>> byLeader = new HashMap<>();
        for (Cursor cursor : cursors.values()) {
            TopicLayout layout = lookup.layout(cursor.partition.topic()).orElse(null);
            if (layout == null || !cursor.retryAt.hasPassed()) {
                continue;
            } else if (cursor.topicId != null && !cursor.topicId.equals(layout.id())) {
                throw new PositionLostException(cursor.partition, cursor.offset);
            }
            cursor.topicId = layout.id();
            layout.leader(cursor.partition.partition())
                    .ifPresentOrElse(
                            leader -> byLeader.computeIfAbsent(leader.node(), _ -> new ArrayList<>())
                                    .add(cursor),
                            this::refreshSoon);
        }
        byLeader.forEach((node, led) -> {
            if (!inFlight.containsKey(node)) {
                Optional<Cursor> isolated =
                        led.stream().filter(each -> each.isolated).findFirst();
                send(node, isolated.map(List::of).orElse(led), maxBytes);
            }
        });
    }

    private void send(Node node, List<Cursor> led, int maxBytes) {
        List<FetchRequest.FetchTopic> topics = new ArrayList<>();
        Map<PartitionId, Requested> requested = new HashMap<>();
        for (Cursor cursor : led) {
            TopicLayout layout = lookup.layout(cursor.partition.topic()).orElseThrow();
            int index = cursor.partition.partition();
            if (topics.isEmpty() || !topics.getLast().topicId().equals(layout.wireId())) {
                topics.add(new FetchRequest.FetchTopic("", layout.wireId(), new ArrayList<>()));
            }
            topics.getLast()
                    .partitions()
                    .add(FetchRequest.FetchPartition.builder()
                            .partition(index)
                            .currentLeaderEpoch(
                                    layout.leader(index).orElseThrow().epoch())
                            .fetchOffset(cursor.offset)
                            .partitionMaxBytes(maxBytes)
                            .build());
            requested.put(new PartitionId(layout.wireId(), index), new Requested(cursor, cursor.offset));
        }
        boolean waits = led.stream().allMatch(each -> each.endOffset != Cursor.UNKNOWN && !each.isolated);
        var request = FetchRequest.builder()
                .maxWaitMs(waits ? MAX_WAIT_MS : 0)
                .minBytes(1)
                .maxBytes(maxBytes)
                .isolationLevel(isolation.id())
                .topics(topics);
        inFlight.put(
                node,
                new InFlight(
                        connections.start(node, request.build(), Short.MAX_VALUE, REQUEST_TIMEOUT), round, requested));
    }

    private boolean handle(InFlight request, RecordSink sink) throws IOException, InterruptedException {
        FetchResponse fetched;
        try {
            fetched = request.call().response(FetchResponse.class);
        } catch (RecordBatchTooLargeException _) {
            isolate(request.partitions().values());
            return true;
        } catch (RetriableException _) {
            refreshSoon();
            return true;
        }
        for (FetchResponse.FetchableTopicResponse topic : fetched.responses()) {
            for (FetchResponse.PartitionData data : topic.partitions()) {
                Requested requested = request.partitions().get(new PartitionId(topic.topicId(), data.partitionIndex()));
                if (requested != null && isCurrent(requested) && !deliver(requested.cursor(), data, request, sink)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** False if the position has moved since the request, by a seek or by the response of another leader. */
    private boolean isCurrent(Requested requested) {
        Cursor cursor = requested.cursor();
        return cursor.equals(cursors.get(cursor.partition)) && cursor.offset == requested.offset();
    }

    private boolean deliver(Cursor cursor, FetchResponse.PartitionData data, InFlight request, RecordSink sink)
            throws IOException, InterruptedException {
        cursor.isolated = false;
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            throw new PositionLostException(cursor.partition, cursor.offset);
        } else if (error == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
            throw new TopicAuthorizationException(Set.of(cursor.partition.topic()));
        } else if (error.retriable() || error == ErrorCode.UNKNOWN_SERVER_ERROR) {
            cursor.retryAt = Deadline.after(BACKOFF);
            refreshSoon();
            return true;
        }
        ClientLibrary.throwIfError(data.errorCode(), null);
        if (request.round() == round) {
            cursor.endOffset =
                    isolation == IsolationLevel.READ_COMMITTED ? data.lastStableOffset() : data.highWatermark();
        }
        long before = cursor.offset;
        try {
            return new PartitionScan(cursor, data, account).deliver(sink);
        } finally {
            if (cursor.offset != before) {
                cursors.putLast(cursor.partition, cursor);
            }
        }
    }

    /** A broker sends a whole batch even if it exceeds the request's limit. Its partition is found by elimination. */
    private void isolate(Collection<Requested> suspects) {
        suspects.forEach(suspect -> suspect.cursor().isolated = true);
        Requested first = suspects.iterator().next();
        if (suspects.size() == 1 && isCurrent(first)) {
            throw new RecordTooLargeException("The batch at offset " + first.offset() + " of partition "
                    + first.cursor().partition + " exceeds this proxy's limit of " + account.maxItemBytes()
                    + " bytes, which grows with the node's heap.");
        }
    }

    private void refreshSoon() {
        Deadline soon = Deadline.after(BACKOFF);
        if (soon.nanos() - refreshAt.nanos() < 0) {
            refreshAt = soon;
        }
    }
}
