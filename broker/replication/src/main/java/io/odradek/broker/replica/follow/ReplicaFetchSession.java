package io.odradek.broker.replica.follow;

import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.BrokerImage;
import io.odradek.log.shard.Shard;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.FetchableTopicResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A follower's end of a fetch session: one connection to a leader, shared by the {@link Fetcher}s of several
 * event loops. It merges their updates into requests, and hands each its part of a response. Confined to its event loop.
 *
 * <p>Records are streamed. A partition is listed once with its log end offset, and from then on the leader sends the
 * next records in response to whichever request is waiting there. Later requests only report progress. Several requests
 * can therefore be in flight, and an fsync that completes while one is waiting is reported with the next.
 * {@link FetchWindow} adapts their number to the link.
 *
 * <p>Each session at the leader is a <i>generation</i>. For a new one the fetchers list their partitions again, and
 * updates that they made for an earlier one are dropped.
 */
final class ReplicaFetchSession implements ReplicaFetcherConnection.FetchListener {
    /** While there is no traffic, a request may wait up to this many times the configured maximum wait. */
    private static final int MAX_IDLE_WAIT_FACTOR = 16;

    private enum State {
        /** The next generation has not begun. */
        CLOSED,
        /** It waits for the first fetcher's partitions. */
        LISTING,
        /** The response with the session id is not delayed, so it waits for that. */
        OPENING,
        OPEN
    }

    /** One partition of a response. */
    record Fetched(PartitionKey key, PartitionData data) {}

    /** The partitions of one event loop. The session calls it on that loop. */
    interface Fetcher {
        /** The index of its event loop. May be called from any thread. */
        int loop();

        /** Starts every partition again, because the session has a new generation. */
        void listAll(long generation);

        /** @param update the last of this fetcher's updates that the leader had when it sent these */
        void onFetched(long update, List<Fetched> fetched);
    }

    /** A fetcher, and how far its updates have come. Updates are numbered from 1. */
    private static final class Member {
        final Fetcher fetcher;
        long answeredUpdate;
        List<Fetched> fetched = List.of();

        Member(Fetcher fetcher) {
            this.fetcher = fetcher;
        }
    }

    private record SentUpdate(long request, Member member, long update) {}

    private final ShardContext context;
    private final FetcherLoops loops;
    private final ReplicaFetchSettings settings;
    private final ReplicaFetcherConnection link;
    private final long maxIdleWaitMs;

    /** By the index of their event loop. */
    private final Map<Integer, Member> members = new HashMap<>();

    private final ArrayDeque<SentUpdate> unanswered = new ArrayDeque<>();
    private @Nullable SessionUpdate unsent;
    private FetchWindow window = new FetchWindow();
    private State state = State.CLOSED;
    private long generation;
    private int sessionLoop;
    private int sessionId;
    private int sessionEpoch;
    private long brokerEpoch = -1;
    private long openingRequest;
    private long receivedResponses;
    private boolean owesReceipt;
    private boolean receivedData;
    private boolean delayed;
    private long waitMs;

    ReplicaFetchSession(
            int leader, ShardContext context, FetcherLoops loops, ReplicaFetchSettings settings, PeerTransport peers) {
        this.context = context;
        this.loops = loops;
        this.settings = settings;
        this.link = new ReplicaFetcherConnection(leader, context, settings, peers, this);
        this.maxIdleWaitMs = Math.min(
                MAX_IDLE_WAIT_FACTOR * (long) settings.waitMs(),
                TimeUnit.NANOSECONDS.toMillis(settings.responseTimeoutNanos()) / 2);
    }

    boolean isStalled() {
        return link.isStalled();
    }

    boolean isIdle() {
        return members.isEmpty();
    }

    /** The leader may have moved or restarted. */
    void brokersChanged() {
        link.brokersChanged();
    }

    void close() {
        members.clear();
        link.close();
    }

    @Override
    public void connected() {
        state = State.CLOSED;
        window = new FetchWindow();
        unanswered.clear();
        context.iteration().queueFetch();
    }

    @Override
    public void onBackoffElapsed() {
        context.iteration().queueFetch();
    }

    // ------------------------------------------------------------------ fetchers

    /** @param newSessionLoop see {@link FetcherLoops#sessionLoop} */
    void join(Fetcher fetcher, int newSessionLoop) {
        sessionLoop = newSessionLoop;
        members.put(fetcher.loop(), new Member(fetcher));
        if (state != State.CLOSED) {
            requestListing(fetcher);
        }
    }

    void leave(Fetcher fetcher) {
        members.remove(fetcher.loop());
    }

    private void requestListing(Fetcher fetcher) {
        long current = generation;
        loops.runOn(fetcher.loop(), () -> fetcher.listAll(current));
    }

    /** Takes over {@code update} for the next request. */
    void update(Fetcher fetcher, long itsGeneration, long number, SessionUpdate update) {
        @Nullable Member member = members.get(fetcher.loop());
        if (member == null || itsGeneration != generation || state == State.CLOSED) {
            return;
        }
        if (unsent == null) {
            unsent = update;
        } else {
            unsent.addLater(update);
        }
        // While no request can be sent, only the last of a fetcher's updates is remembered.
        long request = link.nextRequest();
        for (var sent = unanswered.descendingIterator(); sent.hasNext(); ) {
            SentUpdate earlier = sent.next();
            if (earlier.request != request) {
                break;
            }
            if (earlier.member.equals(member)) {
                sent.remove();
            }
        }
        unanswered.add(new SentUpdate(request, member, number));
    }

    /** Opens a new session at the leader, unless that generation has ended already. */
    void renew(long itsGeneration) {
        if (itsGeneration == generation) {
            state = State.CLOSED;
        }
    }

    // ------------------------------------------------------------------ requests

    /** Sends pending updates, and ensures that a request is always waiting at the leader. */
    void endIteration() {
        if (!link.isConnected()) {
            link.connect();
            return;
        }
        @Nullable
        BrokerImage self =
                context.brokers().image().brokers().get(context.rules().brokerId());
        long epoch = self == null ? -1 : self.epoch();
        if (epoch != brokerEpoch) {
            brokerEpoch = epoch;
            state = State.CLOSED;
        }
        switch (state) {
            case CLOSED -> beginGeneration();
            case LISTING -> {
                if (unsent != null) {
                    open();
                }
            }
            case OPENING -> {}
            case OPEN -> {
                while (link.isConnected() && hasRequestToSend() && !awaitsPacing()) {
                    sessionEpoch = sessionEpoch == Integer.MAX_VALUE ? 1 : sessionEpoch + 1;
                    send();
                }
            }
        }
    }

    private void beginGeneration() {
        // A session whose id is not known yet would never be closed.
        if (link.isAwaiting(openingRequest)) {
            return;
        }
        generation++;
        state = State.LISTING;
        unsent = null;
        members.values().forEach(member -> requestListing(member.fetcher));
    }

    /** The leader immediately completes the previous session's waiting requests. */
    private void open() {
        state = State.OPENING;
        sessionEpoch = 0;
        receivedResponses = 0;
        openingRequest = link.nextRequest();
        send();
    }

    private boolean hasRequestToSend() {
        return window.needsRequest() || (window.hasRoom() && (owesReceipt || (unsent != null && !unsent.isEmpty())));
    }

    private boolean awaitsPacing() {
        long delayNanos = window.delayNanos(context.now());
        if (delayNanos > 0 && !delayed) {
            delayed = true;
            Shard.Timer _ = context.loop()
                    .schedule(
                            () -> {
                                delayed = false;
                                context.iteration().queueFetch();
                            },
                            delayNanos);
        }
        return delayNanos > 0;
    }

    /**
     * The maximum wait grows while neither side has anything to send; otherwise the idle cost of each broker would grow
     * with the size of the cluster.
     */
    private int waitMs(boolean active) {
        long configured = settings.waitMs();
        waitMs = active ? configured : Math.max(configured, Math.min(2 * waitMs, maxIdleWaitMs));
        return (int) waitMs;
    }

    private void send() {
        @Nullable SessionUpdate update = unsent;
        unsent = null;
        link.send(FetchRequest.builder()
                .replicaState(new FetchRequest.ReplicaState(context.rules().brokerId(), brokerEpoch))
                .maxWaitMs(waitMs(receivedData || window.isRefilling() || update != null))
                .minBytes(1)
                .maxBytes(settings.responseBytes())
                .sessionId(sessionId)
                .sessionEpoch(sessionEpoch)
                .sessionLoop(sessionEpoch == 0 ? sessionLoop : -1)
                .topics(update == null ? List.of() : update.topics())
                .forgottenTopicsData(update == null ? List.of() : update.forgottenTopics())
                .maxParkedFetches(window.onSend(context.now()))
                .receivedResponses(receivedResponses)
                .build());
        receivedData = false;
        owesReceipt = false;
    }

    // ------------------------------------------------------------------ responses

    @Override
    public void onResponse(long request, FetchResponse fetch) {
        if (request == openingRequest) {
            sessionId = fetch.sessionId();
            // Without a session every request lists all partitions.
            state = state == State.OPENING && sessionId != 0 ? State.OPEN : State.CLOSED;
        }
        receivedResponses = Math.max(0, request - openingRequest + 1);
        owesReceipt |= fetch.receiptRequested();
        receivedData |= !fetch.responses().isEmpty();
        while (!unanswered.isEmpty() && unanswered.element().request <= request) {
            SentUpdate answered = unanswered.remove();
            answered.member.answeredUpdate = answered.update;
        }
        List<Member> receivers = new ArrayList<>(1);
        long recordBytes = 0;
        for (FetchableTopicResponse topic : fetch.responses()) {
            for (PartitionData data : topic.partitions()) {
                recordBytes += data.records() == null ? 0 : data.records().sizeInBytes();
                route(new Fetched(new PartitionKey(topic.topicId(), data.partitionIndex()), data), receivers);
            }
        }
        window.onResponse(!fetch.responses().isEmpty(), recordBytes, context.now());
        receivers.forEach(this::deliver);
        context.iteration().queueFetch();
    }

    private void route(Fetched partition, List<Member> receivers) {
        @Nullable Member member = members.get(loops.loopOf().applyAsInt(partition.key));
        if (member == null) {
            return;
        }
        if (member.fetched.isEmpty()) {
            member.fetched = new ArrayList<>();
            // The other event loops get their records first, and work on them while this one appends its own.
            receivers.add(member.fetcher.loop() == loops.own() ? receivers.size() : 0, member);
        }
        member.fetched.add(partition);
    }

    private void deliver(Member member) {
        List<Fetched> fetched = member.fetched;
        long update = member.answeredUpdate;
        member.fetched = List.of();
        if (member.fetcher.loop() == loops.own()) {
            member.fetcher.onFetched(update, fetched);
            return;
        }
        Runnable release = link.retainResponse();
        loops.runOn(member.fetcher.loop(), () -> {
            try {
                member.fetcher.onFetched(update, fetched);
            } finally {
                release.run();
            }
        });
    }
}
