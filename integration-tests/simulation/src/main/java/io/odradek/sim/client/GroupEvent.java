package io.odradek.sim.client;

import java.util.Set;

/** An event between a group member and its coordinator, as the member saw it. */
public sealed interface GroupEvent {
    String group();

    /**
     * From this moment the member owns exactly these partitions.
     *
     * @param member a member slot of the group, which one process at a time occupies
     * @param protocol the group protocol
     * @param epoch the generation or member epoch
     * @param untilNanos when its session expires by its own clock, unless it receives another response
     * @param broker the coordinator that sent the assignment, or -1 if the member changed it itself
     */
    record Owns(
            String group,
            int member,
            Protocol protocol,
            int epoch,
            Set<SimPartition> partitions,
            long atNanos,
            long untilNanos,
            int broker)
            implements GroupEvent {}

    /**
     * An offset commit was sent.
     *
     * @param id unique per commit; sent as the offset's metadata
     */
    record CommitSent(String group, SimPartition at, long offset, String id) implements GroupEvent {}

    /** A commit was acknowledged or definitely rejected. The outcome of a commit without this event is unknown. */
    record CommitCompleted(String group, SimPartition at, String id, boolean accepted) implements GroupEvent {}

    /** An OffsetFetch was sent. */
    record FetchSent(String group, int requestId) implements GroupEvent {}

    /**
     * The OffsetFetch result of one partition: offset -1 and an empty id if nothing was committed.
     *
     * @param broker the broker that responded
     */
    record Fetched(String group, int requestId, int broker, SimPartition at, long offset, String id)
            implements GroupEvent {
        /** A client's request ids start at this value times its host id. */
        public static final int REQUEST_IDS_PER_CLIENT = 100_000;
    }

    /** The group protocol. */
    enum Protocol {
        CLASSIC,
        CONSUMER
    }
}
