package io.odradek.sim.client;

import io.odradek.controller.image.Uuids;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetFetchRequest;
import io.odradek.wire.message.OffsetFetchResponse;
import java.util.List;
import java.util.function.Consumer;

/** The committed position of one {@link MovingConsumer}, in whichever cluster its bootstrap name points to. */
final class MovingGroup {
    private static final long TIMEOUT_MS = 3_000;

    /** @param leaderEpoch that of the last record read, or -1 */
    record Position(long offset, int leaderEpoch) {}

    private final SimClient client;
    private final SimPartition at;
    private final String group;

    MovingGroup(SimClient client, SimPartition at) {
        this.client = client;
        this.at = at;
        this.group = "moving-" + client.host();
    }

    /** It has no cached coordinator, so that it follows a move at once. */
    private CoordinatorClient coordinator() {
        return new CoordinatorClient(client, group);
    }

    /** Tries it once; an application goes on after a failed commit. */
    void commit(Position position, Runnable then) {
        var partition = new OffsetCommitRequest.OffsetCommitRequestPartition(
                at.partition(), position.offset, position.leaderEpoch, -1, "");
        var topic = new OffsetCommitRequest.OffsetCommitRequestTopic(at.topic(), Uuids.ZERO, List.of(partition));
        coordinator()
                .request(
                        new OffsetCommitRequest(group, -1, "", null, -1, List.of(topic)),
                        8,
                        TIMEOUT_MS,
                        _ -> then.run(),
                        _ -> then.run());
    }

    /** @param found is told the log's beginning if the group has no offset; not called after an error */
    void fetch(Consumer<Position> found, Runnable then) {
        var topic = new OffsetFetchRequest.OffsetFetchRequestTopic(at.topic(), List.of(at.partition()));
        coordinator()
                .request(
                        new OffsetFetchRequest(group, List.of(topic), List.of(), true),
                        7,
                        TIMEOUT_MS,
                        response -> {
                            ((OffsetFetchResponse) response)
                                    .topics().stream()
                                            .flatMap(each -> each.partitions().stream())
                                            .filter(each -> each.errorCode() == 0
                                                    && ((OffsetFetchResponse) response).errorCode() == 0)
                                            .forEach(each -> found.accept(new Position(
                                                    Math.max(0, each.committedOffset()), each.committedLeaderEpoch())));
                            then.run();
                        },
                        _ -> then.run());
    }
}
