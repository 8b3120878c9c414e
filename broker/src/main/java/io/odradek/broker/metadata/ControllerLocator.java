package io.odradek.broker.metadata;

import io.odradek.controller.image.config.HostPort;
import io.odradek.wire.control.Controller;
import io.odradek.wire.control.NotController;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Where the active controller is believed to be. A guess: it begins with any voter, follows the
 * hints of those that do not lead, and moves on from those that do not answer. Voters come and go,
 * so those that controllers tell of are tried before those that were configured. Thread-safe.
 */
final class ControllerLocator {
    private final List<HostPort> configured;
    private List<HostPort> known;
    private HostPort target;
    private HostPort session;
    private int hintTerm = -1;
    private int contacted;

    /**
     * @param known controllers to try, never empty
     * @param first the index of the one to begin with
     */
    ControllerLocator(List<HostPort> known, int first) {
        this.configured = List.copyOf(known);
        this.known = configured;
        this.target = known.get(first);
        this.session = target;
    }

    synchronized HostPort target() {
        return target;
    }

    /** {@code contacted} does not lead; true when it told a better address to try at once. */
    synchronized boolean notController(HostPort contacted, NotController response) {
        updateControllers(response.getControllersList());
        if (!contacted.equals(target)) {
            return true;
        }
        HostPort hinted = new HostPort(response.getLeaderHost(), response.getLeaderPort());
        if (response.getLeaderId() >= 0
                && !hinted.host().isEmpty()
                && !hinted.equals(contacted)
                && response.getLeaderTerm() >= hintTerm) {
            hintTerm = response.getLeaderTerm();
            if (!known.contains(hinted)) {
                List<HostPort> more = new ArrayList<>(known);
                more.add(hinted);
                known = List.copyOf(more);
            }
            target = hinted;
            return true;
        }
        next(contacted);
        return false;
    }

    /** These are the controllers now; none: whoever answered does not know. */
    synchronized void updateControllers(List<Controller> controllers) {
        if (controllers.isEmpty()) {
            return;
        }
        Set<HostPort> all = new LinkedHashSet<>();
        controllers.forEach(c -> all.add(new HostPort(c.getHost(), c.getPort())));
        all.addAll(configured);
        known = List.copyOf(all);
    }

    /** {@code contacted} did not answer; another is asked next. */
    synchronized void unreachable(HostPort contacted) {
        if (contacted.equals(target)) {
            next(contacted);
        }
    }

    /** The broker's session stream goes to this controller. */
    synchronized void setSessionController(HostPort controller) {
        session = controller;
    }

    /** One that does not hold the session, each time the next. It may be the target: another call may have found the new leader. */
    synchronized Optional<HostPort> nextCandidate() {
        for (int i = 0; i < known.size(); i++) {
            contacted = (contacted + 1) % known.size();
            if (!known.get(contacted).equals(session)) {
                return Optional.of(known.get(contacted));
            }
        }
        return Optional.empty();
    }

    /** {@code leader} speaks as the active controller does. */
    synchronized void setActive(HostPort leader) {
        target = leader;
    }

    private void next(HostPort contacted) {
        int index = known.indexOf(contacted);
        target = known.get((index + 1) % known.size());
    }

    synchronized List<HostPort> known() {
        return known;
    }
}
