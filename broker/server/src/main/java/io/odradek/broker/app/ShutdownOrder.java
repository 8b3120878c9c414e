package io.odradek.broker.app;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The one order in which a node releases its parts: after a signal, an abort or a failed start. A part is added when it has been opened.
 * Confined to the thread that starts the node, and then to the one that stops it.
 */
final class ShutdownOrder {
    enum Stage {
        /** What only observes or uses the node: the watchdog, MBeans, the console, the balancer. */
        HELPERS,
        /** The broker hands its leaderships over, for which it needs the controller. */
        HANDOVER,
        /** The controller begins to stop on a thread of its own, because closing the logs must not wait for it. */
        CONTROLLER,
        BROKER,
        /** What the roles have used. The object store goes first, and then the controller is awaited. */
        SERVICES,
        /** What must outlast the roles' last events, and the probes that report the shutdown. */
        REPORTING,
        /** The credentials of the connections to controllers. */
        CONNECTIONS,
        /** Another process may write to the directories afterwards. */
        LOCKS
    }

    interface Step {
        /** @param clean false for an abort, which flushes nothing and tells no other node */
        void run(boolean clean);
    }

    private final Map<Stage, List<Step>> steps = new EnumMap<>(Stage.class);

    /** The steps of a stage run in the order in which they were added. */
    void addByMode(Stage stage, Step step) {
        steps.computeIfAbsent(stage, _ -> new ArrayList<>()).add(step);
    }

    void add(Stage stage, Runnable step) {
        addByMode(stage, _ -> step.run());
    }

    /** A step that fails ends the shutdown, so that the directories stay locked while anything may still write to them. */
    void run(boolean clean) {
        steps.values().forEach(stage -> stage.forEach(step -> step.run(clean)));
    }
}
