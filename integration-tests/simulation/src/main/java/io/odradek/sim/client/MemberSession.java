package io.odradek.sim.client;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The group membership of one process, from its first join until it leaves or crashes. */
sealed interface MemberSession permits ClassicMemberSession, ConsumerMemberSession {
    /** The session timeout, which the coordinator measures with a clock that may drift. */
    int SESSION_MS = 6000;

    int REBALANCE_MS = 9000;
    int HEARTBEAT_MS = 800;

    /**
     * The member's identity and clients.
     *
     * @param member the number of its slot, which successive processes share
     * @param fenced called when the member is fenced; ends the process
     */
    record MemberContext(
            String group,
            int member,
            @Nullable String instanceId,
            List<String> topics,
            ClientHistory history,
            CoordinatorClient coordinatorClient,
            SimClient data,
            Runnable fenced) {
        SimClient client() {
            return coordinatorClient.client();
        }

        void reportUnexpected(String message) {
            history.unexpected("member %d of group %s".formatted(member, group), message);
        }
    }

    void begin();

    /** Commits the current positions, unless a commit is in flight. */
    void commit();

    /** Leaves the group. {@code onLeft} runs afterwards, whether or not the coordinator responded. */
    void leave(Runnable onLeft);

    /** The partitions that it currently owns; empty while it is joining or closed. */
    Set<SimPartition> owned();
}
