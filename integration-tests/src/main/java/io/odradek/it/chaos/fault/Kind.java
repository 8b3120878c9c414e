package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.ground.Means;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/** The ways to break a cluster. */
public enum Kind {
    KILL("kill -9 of a node", Means.PROCESS, 3, 1_000, 6_000),
    KILL_LEADER("kill -9 of the node that leads most", Means.PROCESS, 3, 1_000, 6_000),
    KILL_CONTROLLER("kill -9 of the active controller", Means.PROCESS, 3, 1_000, 6_000),
    TERMINATE("SIGTERM", Means.PROCESS, 2, 500, 4_000),
    FREEZE("SIGSTOP", Means.PROCESS, 2, 500, 8_000),
    FREEZE_LEADER("SIGSTOP of the node that leads most", Means.PROCESS, 2, 3_000, 8_000),
    FREEZE_CONTROLLER("SIGSTOP of the active controller", Means.PROCESS, 2, 1_000, 8_000),
    KILL_ALL("kill -9 of all nodes at once", Means.PROCESS, 2, 200, 2_000),
    TERMINATE_ALL("SIGTERM to all nodes at once", Means.PROCESS, 1, 200, 2_000),
    FREEZE_ALL("SIGSTOP of all nodes at once", Means.PROCESS, 1, 1_000, 8_000),
    MOVE_LEADERS("leaders move to other replicas", Means.PROCESS, 2, 1_000, 3_000),
    REASSIGN("replicas leave and come back", Means.PROCESS, 2, 2_000, 6_000),
    CUT_ONE_WAY("link cut, one way", Means.LINKS, 2, 1_000, 8_000),
    CUT_BOTH_WAYS("link cut, both ways", Means.LINKS, 2, 1_000, 8_000),
    ISOLATE("node cut off from the others", Means.ISOLATION, 3, 1_000, 8_000),
    ISOLATE_LEADER("leader cut off from the others", Means.ISOLATION, 2, 2_000, 8_000),
    ISOLATE_FROM_ALL("node cut off from nodes and clients", Means.LINKS, 2, 1_000, 8_000),
    FILL_DISK("full disk", Means.DISK, 2, 2_000, 6_000),
    STICK_DISK("stuck disk", Means.DISK, 2, 500, 6_000),
    SLOW_DISK("slow disk", Means.DISK, 2, 2_000, 8_000),
    EXCHANGE_DISK("kill -9 and a blank disk", Means.EXCHANGE, 2, 200, 3_000),
    SET_BACK_DISK("kill -9 and an older copy of the disk", Means.EXCHANGE, 2, 4_000, 8_000),
    DAMAGE_FILE("kill -9 and one damaged file of a replica", Means.EXCHANGE, 3, 200, 3_000),
    BLOCK_FOLLOWERS("leader unreachable by its followers only", Means.LINKS, 1, 2_000, 8_000),
    KILL_ALL_LOSE_ONE("kill -9 of all nodes, of which one stays down", Means.PROCESS, 1, 2_000, 8_000);

    private final String title;
    private final Means needs;
    private final int weight;
    private final int shortestMs;
    private final int longestMs;

    Kind(String title, Means needs, int weight, int shortestMs, int longestMs) {
        this.title = title;
        this.needs = needs;
        this.weight = weight;
        this.shortestMs = shortestMs;
        this.longestMs = longestMs;
    }

    public String title() {
        return title;
    }

    /** Those of {@code wanted} that can be done with {@code means}. */
    public static Set<Kind> possible(Collection<Kind> wanted, Set<Means> means) {
        return wanted.stream().filter(kind -> means.contains(kind.needs)).collect(Collectors.toUnmodifiableSet());
    }

    Means needs() {
        return needs;
    }

    /** How often it is drawn, beside the others. */
    int weight() {
        return weight;
    }

    int shortestMs() {
        return shortestMs;
    }

    int longestMs() {
        return longestMs;
    }

    /** Whether nothing else can be broken meanwhile. */
    boolean takesAll() {
        return switch (this) {
            case KILL_ALL, TERMINATE_ALL, FREEZE_ALL, EXCHANGE_DISK, SET_BACK_DISK, DAMAGE_FILE, KILL_ALL_LOSE_ONE ->
                true;
            default -> false;
        };
    }

    /** Whether it impairs one node for as long as it lasts, so that the others must serve meanwhile. */
    public boolean impairsMinority() {
        return switch (this) {
            case KILL_ALL,
                    TERMINATE_ALL,
                    FREEZE_ALL,
                    MOVE_LEADERS,
                    REASSIGN,
                    EXCHANGE_DISK,
                    SET_BACK_DISK,
                    DAMAGE_FILE -> false;
            default -> true;
        };
    }
}
