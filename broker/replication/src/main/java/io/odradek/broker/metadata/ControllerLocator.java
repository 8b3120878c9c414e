package io.odradek.broker.metadata;

import io.odradek.config.HostPort;
import io.odradek.wire.control.Controller;
import io.odradek.wire.control.NotController;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks which controller is presumed to be active. It starts with any voter, follows the leader hints in NotController
 * responses, and moves on from controllers that do not respond. Voters can change, so addresses reported by controllers
 * are tried before the configured ones. Thread-safe.
 */
final class ControllerLocator {
    private final List<HostPort> configured;
    private List<HostPort> known;
    private HostPort target;
    private HostPort session;
    private int hintTerm = -1;
    private int contacted;

    /**
     * @param known the controllers to try; not empty
     * @param first the index of the one to try first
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

    /** Handles a NotController response. Returns true if there is a better address to try immediately. */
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

    /** Records the current controllers. An empty list means that the responder does not know them. */
    synchronized void updateControllers(List<Controller> controllers) {
        if (controllers.isEmpty()) {
            return;
        }
        Set<HostPort> all = new LinkedHashSet<>();
        controllers.forEach(c -> all.add(new HostPort(c.getHost(), c.getPort())));
        all.addAll(configured);
        known = List.copyOf(all);
    }

    /** Records that a controller did not respond, so that another is tried next. */
    synchronized void unreachable(HostPort contacted) {
        if (contacted.equals(target)) {
            next(contacted);
        }
    }

    /** Records which controller the broker's session stream goes to. */
    synchronized void setSessionController(HostPort controller) {
        session = controller;
    }

    /**
     * The next controller, in rotation, that does not hold the session. It may be the target: another call may have
     * found the new leader.
     */
    synchronized Optional<HostPort> nextCandidate() {
        for (int i = 0; i < known.size(); i++) {
            contacted = (contacted + 1) % known.size();
            if (!known.get(contacted).equals(session)) {
                return Optional.of(known.get(contacted));
            }
        }
        return Optional.empty();
    }

    /** Records that {@code leader} responded as the active controller. */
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
