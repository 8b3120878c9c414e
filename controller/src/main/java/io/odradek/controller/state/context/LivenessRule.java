package io.odradek.controller.state.context;

import io.odradek.controller.state.context.Witnesses.Testimony;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Decides which unfenced brokers count as dead. Pure.
 *
 * <p>A broker's silence shows only that it or the path to it has failed, so fencing needs a second witness: another broker that cannot
 * reach it either, or else the heartbeats of most others. A controller that has lost most brokers, or one that the others reach, may be
 * at fault itself. It lets the next controller try first. So does one that has lost a whole rack while a broker of another is down,
 * because a controller that reaches both racks may keep the complete one.
 *
 * @param incompleteRacks those with a registered broker that is not active
 * @param witnessedMs for how long some broker has been responsive
 * @param majorityMs for how long most have
 */
record LivenessRule(List<Evidence> brokers, Set<String> incompleteRacks, long witnessedMs, long majorityMs) {
    /** What the controller itself observes of a broker. */
    enum Contact {
        RESPONSIVE,
        /** Its heartbeats are late, or it has not found this controller yet. */
        LATE,
        /** Its last connection has closed. */
        DISCONNECTED,
        /** It has sent no heartbeat for its suspect timeout. */
        OVERDUE,
        /** Its process is known to have ended. */
        GONE
    }

    /**
     * @param timeouts with the suspect timeout that is in effect
     * @param silentMs the time since its last heartbeat
     * @param refused whether its port has refused a connection, soon after another broker's
     */
    record Evidence(
            int id,
            String rack,
            Contact contact,
            BrokerSessionTimeouts timeouts,
            long silentMs,
            Testimony testimony,
            boolean refused) {
        boolean isAbsent() {
            return contact != Contact.RESPONSIVE;
        }
    }

    /** @param handOverFor the brokers for which another controller should take over */
    record Verdict(SortedSet<Integer> dead, SortedSet<Integer> handOverFor) {}

    /** Whether more than half of the brokers, or all brokers of more than half of the racks, are absent without being known to be gone. */
    static boolean hasLostMost(List<Evidence> brokers) {
        List<Evidence> living = brokers.stream()
                .filter(broker -> broker.contact != Contact.GONE)
                .toList();
        Map<String, Boolean> lostByRack =
                living.stream().collect(Collectors.toMap(Evidence::rack, Evidence::isAbsent, Boolean::logicalAnd));
        return 2 * living.stream().filter(Evidence::isAbsent).count() > living.size()
                || 2 * lostByRack.values().stream().filter(lost -> lost).count() > lostByRack.size();
    }

    /** @param canHandOver whether another controller can take over now, or is doing so */
    Verdict decide(BooleanSupplier canHandOver) {
        var verdict = new Verdict(new TreeSet<>(), new TreeSet<>());
        boolean lostMost = hasLostMost(brokers);
        for (Evidence broker : brokers) {
            boolean doubtful = lostMost || isInNeededRack(broker) || broker.testimony == Testimony.REACHED;
            if (broker.refused
                    && (broker.testimony == Testimony.UNREACHABLE || broker.testimony == Testimony.DISPUTED)) {
                verdict.dead.add(broker.id);
            } else if (broker.contact == Contact.OVERDUE && doubtful && canHandOver.getAsBoolean()) {
                verdict.handOverFor.add(broker.id);
            } else if (isDead(broker, lostMost)) {
                verdict.dead.add(broker.id);
            }
        }
        return verdict;
    }

    private boolean isInNeededRack(Evidence broker) {
        return broker.contact == Contact.OVERDUE
                && !broker.rack.isEmpty()
                && incompleteRacks.stream().anyMatch(rack -> !rack.equals(broker.rack))
                && brokers.stream().allMatch(other -> other.isAbsent() || !other.rack.equals(broker.rack));
    }

    private boolean isDead(Evidence broker, boolean lostMost) {
        return switch (broker.contact) {
            case GONE -> true;
            case RESPONSIVE -> false;
            case LATE -> hasSessionExpired(broker);
            case DISCONNECTED -> (!lostMost && broker.testimony == Testimony.UNREACHABLE) || hasSessionExpired(broker);
            case OVERDUE ->
                switch (broker.testimony) {
                    case UNREACHABLE, DISPUTED -> true;
                    case NONE ->
                        broker.refused
                                || (areMostOthersResponsive() && majorityMs >= broker.timeouts.suspectMs())
                                || hasSessionExpired(broker);
                    case REACHED -> hasSessionExpired(broker);
                };
        };
    }

    private boolean areMostOthersResponsive() {
        return 2 * brokers.stream().filter(other -> !other.isAbsent()).count() > brokers.size() - 1;
    }

    /**
     * A broker that lives without a controller misses changes, so it is fenced in the end, unless most brokers share its fate: fencing
     * them would stop the writes that they still serve. Without any responsive broker there is no leader to elect either.
     */
    private boolean hasSessionExpired(Evidence broker) {
        long observedMs =
                brokers.size() == 1 ? Long.MAX_VALUE : broker.testimony == Testimony.REACHED ? majorityMs : witnessedMs;
        return Math.min(broker.silentMs, observedMs) >= broker.timeouts.sessionMs();
    }
}
