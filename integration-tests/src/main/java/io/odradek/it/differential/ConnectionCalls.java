package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.io.EOFException;
import java.net.SocketException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/** Clients that ask for no acknowledgement, close their connection or stop reading while requests are pending. */
record ConnectionCalls(Session session, LogCalls log, StoredState stored) {
    private static final Request PING = new Request(ApiKeys.API_VERSIONS, 0, struct());
    private static final long STALL_NANOS = 100_000_000;

    /** With {@code acks=0}, a server reports an error by closing the connection. */
    void produceWithoutAcks(Dice dice) {
        var produce = new Request(
                ApiKeys.PRODUCE,
                dice.version(ApiKeys.PRODUCE),
                log.produceRequest(dice).with("acks", 0));
        try (StructConnection connection = connect()) {
            connection.write(List.of(produce, PING));
            session.record(
                    produce, struct("closed", readUnlessClosed(connection, PING).isEmpty()));
        }
        stored.awaitHighWatermarks();
    }

    /** Ends its half of the connection right after its last request. */
    void produceAndClose(Dice dice) {
        int acks = dice.oneOf(-1, 0, 1);
        var produce = Request.latest(ApiKeys.PRODUCE, log.produceRequest(dice).with("acks", acks));
        List<Request> requests = Collections.nCopies(dice.oneOf(1, 3), produce);
        try (StructConnection connection = connect()) {
            connection.write(Stream.concat(requests.stream(), Stream.of(PING)).toList());
            connection.shutdownOutput();
            for (Request request : acks == 0 ? List.<Request>of() : requests) {
                session.record(request, connection.read(request));
            }
            session.record(
                    produce,
                    struct(
                            "pipelined",
                            requests.size(),
                            "closed",
                            readUnlessClosed(connection, PING).isEmpty()));
        }
        stored.awaitHighWatermarks();
    }

    /** Leaves a fetch behind that would wait for ever. */
    void abandonFetch(Dice dice) {
        try (StructConnection connection = connect()) {
            connection.write(List.of(Request.latest(
                    ApiKeys.FETCH, log.fetchRequest(dice).with("maxWaitMs", Integer.MAX_VALUE, "minBytes", 1))));
        }
    }

    /** Sends many fetches before it reads a response. */
    void stopReading(Dice dice) {
        var fetch = Request.latest(ApiKeys.FETCH, log.fetchRequest(dice));
        List<Request> requests = Collections.nCopies(dice.oneOf(5, 5, 200), fetch);
        try (StructConnection connection = connect()) {
            connection.write(requests);
            LockSupport.parkNanos(STALL_NANOS);
            session.record(
                    fetch, requests.stream().map(connection::read).toList().getLast());
        }
    }

    private StructConnection connect() {
        session.flush();
        return session.connect("transient");
    }

    private static Optional<Struct> readUnlessClosed(StructConnection connection, Request request) {
        try {
            return Optional.of(connection.read(request));
        } catch (NoResponseException e) {
            if (e.getCause() instanceof EOFException || e.getCause() instanceof SocketException) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
