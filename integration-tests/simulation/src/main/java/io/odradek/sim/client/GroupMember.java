package io.odradek.sim.client;

import io.odradek.sim.client.GroupEvent.Owns;
import io.odradek.sim.client.GroupEvent.Protocol;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A member slot of a consumer group. Successive processes occupy it; each joins, consumes, commits periodically, and
 * then leaves or crashes.
 */
public final class GroupMember {
    /** The shortest time between two fetches of a partition. */
    public static final long FETCH_PAUSE_MS = 60;

    private static final long MS = SimClient.MS;

    private final String group;
    private final int number;
    private final boolean isStatic;
    private final Protocol protocol;
    private final List<String> topics;
    private final long lifeMsMax;
    private final ClientHistory history;
    private final Supplier<SimClient> clients;
    private final SimClient clock;
    private final SplittableRandom random;
    private @Nullable Incarnation incarnation;
    private boolean settled;

    /**
     * @param isStatic whether all processes of the slot share a {@code group.instance.id}
     * @param lifeMsMax the longest lifetime of a process, 0 for unlimited
     * @param clients supplies a new client host on each call
     */
    public GroupMember(
            String group,
            int number,
            boolean isStatic,
            Protocol protocol,
            List<String> topics,
            long lifeMsMax,
            ClientHistory history,
            Supplier<SimClient> clients) {
        this.group = group;
        this.number = number;
        this.isStatic = isStatic;
        this.protocol = protocol;
        this.topics = topics;
        this.lifeMsMax = lifeMsMax;
        this.history = history;
        this.clients = clients;
        this.clock = clients.get();
        this.random = clock.random();
    }

    public void begin() {
        startAfter(random.nextLong(1000));
    }

    /** Stops the disruptions and ensures that the slot is occupied. */
    public void settle() {
        settled = true;
        start();
    }

    public String group() {
        return group;
    }

    /** The partitions that the current process owns. */
    public Set<SimPartition> owned() {
        return incarnation == null ? Set.of() : incarnation.session.owned();
    }

    @Override
    public String toString() {
        return "%s/%d (%s)".formatted(group, number, incarnation == null ? "away" : incarnation.session);
    }

    private void startAfter(long ms) {
        clock.after(ms * MS, this::start);
    }

    private void start() {
        if (incarnation == null) {
            incarnation = new Incarnation();
            incarnation.begin();
        }
    }

    /** One process in the slot. */
    private final class Incarnation {
        private final SimClient coordinatorProcess = clients.get();
        private final SimClient fetchProcess = clients.get();
        private final MemberSession session;
        private boolean leaving;

        Incarnation() {
            MemberSession.MemberContext context = new MemberSession.MemberContext(
                    group,
                    number,
                    isStatic ? "%s-i%d".formatted(group, number) : null,
                    topics,
                    history,
                    new CoordinatorClient(coordinatorProcess, group),
                    fetchProcess,
                    () -> clock.after(0, () -> die(true)));
            session = switch (protocol) {
                case CLASSIC -> new ClassicMemberSession(context);
                case CONSUMER -> new ConsumerMemberSession(context);
            };
        }

        void begin() {
            session.begin();
            commitLater();
            if (lifeMsMax > 0) {
                disruptLater();
            }
        }

        private void disruptLater() {
            clock.after((500 + random.nextLong(lifeMsMax)) * MS, this::disrupt);
        }

        private void commitLater() {
            coordinatorProcess.after((200 + random.nextLong(1500)) * MS, () -> {
                if (!leaving) {
                    session.commit();
                    commitLater();
                }
            });
        }

        private void disrupt() {
            if (settled || incarnation != this || leaving) {
                return;
            }
            switch (random.nextInt(3)) {
                case 0 -> die(random.nextBoolean());
                case 1 -> {
                    leaving = true;
                    session.leave(() -> clock.after(0, () -> die(true)));
                }
                default -> freeze();
            }
        }

        /** Simulates a long garbage collection pause, during which its partitions may be reassigned. */
        private void freeze() {
            coordinatorProcess.pause();
            fetchProcess.pause();
            clock.after((500 + random.nextLong(12_000)) * MS, () -> {
                coordinatorProcess.resume();
                fetchProcess.resume();
                disruptLater();
            });
        }

        /** Crashes without notifying the coordinator. */
        private void die(boolean notifyPeers) {
            if (incarnation != this) {
                return;
            }
            coordinatorProcess.die(notifyPeers);
            fetchProcess.die(notifyPeers);
            incarnation = null;
            long now = clock.nowNanos();
            history.onGroupEvent(new Owns(group, number, protocol, 0, Set.of(), now, now, -1));
            startAfter(settled ? 200 : 100 + random.nextLong(6000));
        }
    }
}
