package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.environment.FaultCapability;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/** The kinds of fault that a chaos run can inject. */
public enum FaultKind {
    KILL("kill -9 of a node", FaultCapability.PROCESS, 3, 1_000, 6_000),
    KILL_LEADER("kill -9 of the node that leads the most partitions", FaultCapability.PROCESS, 3, 1_000, 6_000),
    KILL_CONTROLLER("kill -9 of the active controller", FaultCapability.PROCESS, 3, 1_000, 6_000),
    TERMINATE("SIGTERM", FaultCapability.PROCESS, 2, 500, 4_000),
    FREEZE("SIGSTOP", FaultCapability.PROCESS, 2, 500, 8_000),
    FREEZE_LEADER("SIGSTOP of the node that leads the most partitions", FaultCapability.PROCESS, 2, 3_000, 8_000),
    FREEZE_CONTROLLER("SIGSTOP of the active controller", FaultCapability.PROCESS, 2, 1_000, 8_000),
    KILL_ALL("kill -9 of all nodes at once", FaultCapability.PROCESS, 2, 200, 2_000),
    TERMINATE_ALL("SIGTERM to all nodes at once", FaultCapability.PROCESS, 1, 200, 2_000),
    FREEZE_ALL("SIGSTOP of all nodes at once", FaultCapability.PROCESS, 1, 1_000, 8_000),
    MOVE_LEADERS("leaders move to other replicas", FaultCapability.PROCESS, 2, 1_000, 3_000),
    REASSIGN("replicas are removed and added back", FaultCapability.PROCESS, 2, 2_000, 6_000),
    CUT_ONE_WAY("link cut, one way", FaultCapability.LINKS, 2, 1_000, 8_000),
    CUT_BOTH_WAYS("link cut, both ways", FaultCapability.LINKS, 2, 1_000, 8_000),
    ISOLATE("node isolated from the other nodes", FaultCapability.ISOLATION, 3, 1_000, 8_000),
    ISOLATE_LEADER("leader isolated from the other nodes", FaultCapability.ISOLATION, 2, 2_000, 8_000),
    ISOLATE_FROM_ALL("node isolated from nodes and clients", FaultCapability.LINKS, 2, 1_000, 8_000),
    FILL_DISK("full disk", FaultCapability.DISK, 2, 2_000, 6_000),
    STICK_DISK("hung disk", FaultCapability.DISK, 2, 500, 6_000),
    SLOW_DISK("slow disk", FaultCapability.DISK, 2, 2_000, 8_000),
    EXCHANGE_DISK("kill -9 and a blank disk", FaultCapability.EXCHANGE, 2, 200, 3_000),
    SET_BACK_DISK("kill -9 and an older copy of the disk", FaultCapability.EXCHANGE, 2, 4_000, 8_000),
    DAMAGE_FILE("kill -9 and one corrupt file of a replica", FaultCapability.EXCHANGE, 3, 200, 3_000),
    BLOCK_FOLLOWERS("leader unreachable by its followers only", FaultCapability.LINKS, 1, 2_000, 8_000),
    KILL_ALL_LOSE_ONE("kill -9 of all nodes, of which one stays down", FaultCapability.PROCESS, 1, 2_000, 8_000),
    KILL_RACK("kill -9 of all nodes of a rack", FaultCapability.RACKS, 4, 2_000, 8_000),
    ISOLATE_RACK("rack isolated from the other racks", FaultCapability.RACKS, 4, 3_000, 12_000),
    CUT_RACKS("link between two racks cut", FaultCapability.RACKS, 4, 3_000, 12_000),
    CUT_CONTROLLERS("controllers cut off from the brokers", FaultCapability.RACKS, 2, 3_000, 12_000);

    private final String title;
    private final FaultCapability requiredCapability;
    private final int weight;
    private final int shortestMs;
    private final int longestMs;

    FaultKind(String title, FaultCapability requiredCapability, int weight, int shortestMs, int longestMs) {
        this.title = title;
        this.requiredCapability = requiredCapability;
        this.weight = weight;
        this.shortestMs = shortestMs;
        this.longestMs = longestMs;
    }

    public String title() {
        return title;
    }

    /** Returns the kinds in {@code wanted} that an environment with {@code capabilities} supports. */
    public static Set<FaultKind> possible(Collection<FaultKind> wanted, Set<FaultCapability> capabilities) {
        return wanted.stream()
                .filter(kind -> capabilities.contains(kind.requiredCapability))
                .collect(Collectors.toUnmodifiableSet());
    }

    FaultCapability requiredCapability() {
        return requiredCapability;
    }

    /** How often this kind is drawn, relative to the others. */
    int weight() {
        return weight;
    }

    int shortestMs() {
        return shortestMs;
    }

    int longestMs() {
        return longestMs;
    }

    /** Whether no other fault may overlap this one. */
    boolean isExclusive() {
        return switch (this) {
            case KILL_ALL, TERMINATE_ALL, FREEZE_ALL, EXCHANGE_DISK, SET_BACK_DISK, DAMAGE_FILE, KILL_ALL_LOSE_ONE ->
                true;
            case KILL_RACK, ISOLATE_RACK, CUT_RACKS, CUT_CONTROLLERS -> true;
            default -> false;
        };
    }

    /** Whether it impairs one node or rack for as long as it lasts, so that the others must serve meanwhile. */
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
