package io.odradek.it.chaos.leaders;

import io.odradek.it.chaos.fault.FaultKind;
import io.odradek.it.chaos.fault.FaultRecord;
import io.odradek.it.chaos.fault.HealthPoller;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An injected fault on the wall clock, which the history uses.
 *
 * @param node the node that it stopped or impaired; -1 if it affected several, or links, or partitions
 * @param unambiguous whether the cluster was healthy, no other fault overlapped, and another node remained the active
 *     controller throughout
 */
record TimedFault(FaultKind kind, int node, long beganMs, long endedMs, boolean unambiguous) {
    private static final Pattern NODE = Pattern.compile("node (\\d+)");
    private static final long CONTROLLER_MARGIN_NANOS = TimeUnit.SECONDS.toNanos(2);

    static TimedFault of(FaultRecord fault, List<HealthPoller.View> views) {
        Matcher target = NODE.matcher(fault.target());
        int node = fault.kind() != FaultKind.KILL_ALL_LOSE_ONE && target.lookingAt()
                ? Integer.parseInt(target.group(1))
                : -1;
        List<Integer> controllers = views.stream()
                .filter(view -> view.atNanos() > fault.beganNanos() - CONTROLLER_MARGIN_NANOS
                        && view.atNanos() < fault.endedNanos() + CONTROLLER_MARGIN_NANOS)
                .map(HealthPoller.View::controller)
                .distinct()
                .toList();
        return new TimedFault(
                fault.kind(),
                node,
                wallClockMs(fault.beganNanos()),
                wallClockMs(fault.endedNanos()),
                fault.exclusive() && fault.error().isEmpty() && controllers.size() == 1 && !controllers.contains(node));
    }

    private static long wallClockMs(long nanos) {
        return System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    boolean affects(int broker) {
        return node < 0 || node == broker;
    }
}
