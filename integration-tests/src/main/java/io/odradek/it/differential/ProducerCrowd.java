package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Up to thousands of idempotent producers that write one batch each to a topic of their own, and retry as clients do. */
record ProducerCrowd(Session session) {
    private static final int ATTEMPTS = 10;
    private static final int PIPELINED = 100;
    private static final long FIRST_PRODUCER_ID = 1L << 40;

    /** The servers do not know them: they are new, or continue after their ids have expired. Only their final errors are compared. */
    void produce(Dice dice) {
        session.flush();
        String topic = session.name("crowd");
        session.probe(
                ApiKeys.CREATE_TOPICS,
                struct("topics", struct("name", topic, "numPartitions", 1, "replicationFactor", 1)));
        session.awaitMetadata();
        Request first = request(dice, topic, FIRST_PRODUCER_ID, 0);
        Session.await("the leader", () -> errorOf(session.connection("client").call(first)) == Errors.NONE);
        int sequence = dice.oneOf(0, 7, 7);
        List<Request> requests = IntStream.rangeClosed(1, dice.oneOf(3, 30, 300, 3_000))
                .mapToObj(i -> request(dice, topic, FIRST_PRODUCER_ID + i, sequence))
                .toList();
        session.record(first, struct("finalErrors", List.copyOf(sendWithRetries(requests))));
        session.probe(
                ApiKeys.DELETE_TOPICS, struct("topics", struct("name", topic), "timeoutMs", TopicCalls.TIMEOUT_MS));
    }

    private Set<Errors> sendWithRetries(List<Request> requests) {
        Set<Errors> outcomes = EnumSet.noneOf(Errors.class);
        List<Request> pending = requests;
        for (int attempt = 1; !pending.isEmpty(); attempt++) {
            List<Request> retries = new ArrayList<>();
            for (List<Request> some :
                    pending.stream().gather(Gatherers.windowFixed(PIPELINED)).toList()) {
                session.connection("client").write(some);
                for (Request request : some) {
                    Errors error = errorOf(session.connection("client").read(request));
                    if (attempt < ATTEMPTS && error.exception() instanceof RetriableException) {
                        retries.add(request);
                    } else {
                        outcomes.add(error);
                    }
                }
            }
            pending = retries;
        }
        return outcomes;
    }

    private static Errors errorOf(Struct response) {
        return (Errors)
                response.values("responses.partitionResponses.errorCode").getFirst();
    }

    private static Request request(Dice dice, String topic, long producerId, int sequence) {
        Struct partition = struct("records", Batches.generate(dice, 1, producerId, 0, sequence, false));
        return new Request(
                ApiKeys.PRODUCE,
                11,
                struct(
                        "acks",
                        -1,
                        "timeoutMs",
                        TopicCalls.TIMEOUT_MS,
                        "topicData",
                        struct("name", topic, "partitionData", partition)));
    }
}
