package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;

/** Reads what a sequence has left on a server. */
record StoredState(Session session, Topics topics) {
    private static final int CONSUMER = -1;
    private static final int DEBUGGER = -2;
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;

    /** Has all records and committed offsets compared. */
    void read() {
        session.flush();
        for (Struct topic : offsets(CONSUMER, EARLIEST)) {
            List<Struct> partitions = topic.all("partitions").stream()
                    .map(it -> struct(
                            "partition",
                            it.get("partitionIndex"),
                            "fetchOffset",
                            it.get("offset"),
                            "partitionMaxBytes",
                            Integer.MAX_VALUE))
                    .toList();
            session.send(
                    ApiKeys.FETCH,
                    12,
                    struct("topics", struct("topic", topic.get("name"), "partitions", partitions)),
                    _ -> {});
        }
        session.send(
                ApiKeys.OFFSET_FETCH, 8, struct("groups", struct("groupId", session.group(), "topics", null)), _ -> {});
    }

    /** Waits until consumers can see the records that were appended without an acknowledgement. */
    void awaitHighWatermarks() {
        Session.await("the high watermarks", () -> offsets(CONSUMER, LATEST).equals(offsets(DEBUGGER, LATEST)));
    }

    private List<Struct> offsets(int replicaId, long timestamp) {
        List<Struct> all = topics.names().stream()
                .filter(name -> topics.partitionCount(name) > 0)
                .map(name -> struct(
                        "name",
                        name,
                        "partitions",
                        IntStream.range(0, topics.partitionCount(name))
                                .mapToObj(index -> struct("partitionIndex", index, "timestamp", timestamp))
                                .toList()))
                .toList();
        return session.probe(ApiKeys.LIST_OFFSETS, struct("replicaId", replicaId, "topics", all)).all("topics").stream()
                .sorted(Comparator.comparing(it -> it.text("name")))
                .toList();
    }
}
