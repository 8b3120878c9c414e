package io.odradek.controller.runtime;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.state.ControllerState;
import io.odradek.log.shard.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Probes the ports of the brokers that have no session stream, for one term of the active controller. A refused connection suggests that
 * the process has ended. Confined to the controller's event loop.
 */
final class DisconnectedBrokerProbes {
    /** How long a broker may take to find a new controller before it is probed without another sign of failure. */
    private static final long RECONNECT_MS = 300;

    private static final long INTERVAL_MS_MAX = 1_000;

    private final Shard shard;
    private final LivenessProbe probe;
    private final ControllerState state;
    private final LongSupplier clock;
    private final long electedMs;
    private final Runnable onDead;
    private final Map<Integer, Schedule> schedules = new HashMap<>();

    private static final class Schedule {
        final long sinceMs;
        long dueMs;

        Schedule(long nowMs) {
            sinceMs = nowMs;
            dueMs = nowMs;
        }
    }

    DisconnectedBrokerProbes(
            Shard shard, LivenessProbe probe, ControllerState state, LongSupplier clock, Runnable onDead) {
        this.shard = shard;
        this.probe = probe;
        this.state = state;
        this.clock = clock;
        this.electedMs = clock.getAsLong();
        this.onDead = onDead;
    }

    /** Starts the probes that are due. They repeat, because a dying process may close its listeners last. */
    void probeDue(long nowMs) {
        boolean onlyBroken = nowMs - electedMs < RECONNECT_MS;
        schedules.keySet().removeIf(id -> !state.sessions().lacksStream(id, onlyBroken));
        for (BrokerImage broker : state.unattached()) {
            if (state.sessions().lacksStream(broker.id(), onlyBroken)) {
                Schedule schedule = schedules.computeIfAbsent(broker.id(), _ -> new Schedule(nowMs));
                if (nowMs >= schedule.dueMs) {
                    schedule.dueMs = Long.MAX_VALUE;
                    long nextMs = nowMs + Math.min(nowMs - schedule.sinceMs, INTERVAL_MS_MAX);
                    probe.probe(
                            broker,
                            verdict -> shard.execute(() -> {
                                schedule.dueMs = nextMs;
                                if (verdict == LivenessProbe.Verdict.REFUSED
                                        && schedule.equals(schedules.get(broker.id()))) {
                                    onRefused(broker);
                                }
                            }));
                }
            }
        }
    }

    private void onRefused(BrokerImage broker) {
        if (broker.equals(state.image().brokers().get(broker.id()))) {
            state.sessions()
                    .onRefused(
                            broker.id(),
                            CauseCode.SESSION_CLOSED.because(
                                    "broker " + broker.id() + " has disconnected, and its host refuses connections"),
                            clock.getAsLong());
            onDead.run();
        }
    }
}
