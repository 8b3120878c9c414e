package io.odradek.broker.coordinator.group.sim;

import java.util.Set;

/** A simulated group member. It acts only at its ticks, and responses that arrive while it is stalled are delayed. */
abstract sealed class SimMember permits SimClassicMember, SimConsumerMember {
    protected final SimWorld world;
    protected final String name;
    private boolean up;
    private int incarnation;
    private long stalledUntilMs;

    SimMember(SimWorld world, String name) {
        this.world = world;
        this.name = name;
    }

    final boolean isUp() {
        return up;
    }

    final void start() {
        up = true;
        incarnation++;
        world.trace(name + " starts");
        onStart();
        tickLater(incarnation);
    }

    /** Stops without leaving the group. */
    final void crash() {
        world.trace(name + " crashes");
        up = false;
        incarnation++;
    }

    /** Another member has its instance id, which is fatal. Once faults have stopped, it is restarted. */
    final void fenced() {
        crash();
        if (!world.faults) {
            start();
        }
    }

    /** Pauses the process: it sends and receives nothing until it wakes. */
    final void stall(long ms) {
        world.trace(name + " stalls for " + ms);
        stalledUntilMs = world.nowMs() + ms;
    }

    final void wake() {
        stalledUntilMs = 0;
    }

    private void tickLater(int started) {
        world.after(world.between(200, 600), () -> {
            if (up && started == incarnation) {
                if (world.nowMs() >= stalledUntilMs) {
                    tick();
                }
                tickLater(started);
            }
        });
    }

    /** Called when a request is sent: the response applies only to this incarnation. */
    final int incarnation() {
        return incarnation;
    }

    final void whenAwake(int started, Runnable action) {
        if (!up || started != incarnation) {
            return;
        }
        long wait = stalledUntilMs - world.nowMs();
        if (wait > 0) {
            world.after(wait, () -> whenAwake(started, action));
        } else {
            action.run();
        }
    }

    /** Starts an incarnation with only its configuration. */
    abstract void onStart();

    abstract void tick();

    /** Sends a leave request and stops without waiting for the response. */
    abstract void leave();

    /** Whether it is a stable member, in its own view. */
    abstract boolean isSettled();

    /** The partitions that it owns, in its own view. */
    abstract Set<Integer> owned();

    /** Whether the log has this member in its current incarnation. */
    abstract boolean isIn(OwnershipChecker ownership);
}
