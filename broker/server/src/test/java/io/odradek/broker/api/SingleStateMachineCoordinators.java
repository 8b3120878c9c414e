package io.odradek.broker.api;

import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorStateMachine;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.replica.producer.TransactionalWriter;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.List;
import java.util.function.Consumer;

/** Test stand-in that keeps all state of one coordinator type in a single state machine and responds synchronously. */
class SingleStateMachineCoordinators<S extends CoordinatorStateMachine> implements Coordinators<S> {
    final S machine;
    private long nowMs = 1;
    private boolean moved;

    final CoordinatorEffects out = new CoordinatorEffects() {
        @Override
        public void append(CoordinatorRecord record) {}

        @Override
        public <R> void reply(ReplyTo<R> to, R response) {
            to.send(response);
        }
    };

    SingleStateMachineCoordinators(S machine, ClusterImage image) {
        this.machine = machine;
        machine.loaded(image, now(), out);
    }

    final StepTime now() {
        return new StepTime(nowMs, nowMs);
    }

    void resign() {
        moved = true;
    }

    void elapseMs(long ms) {
        nowMs += ms;
        if (machine.nextDeadlineMs().orElse(Long.MAX_VALUE) <= nowMs) {
            machine.onTime(now(), out);
        }
    }

    @Override
    public <R> void submit(String id, CoordinatorAccess access, CoordinatorStep<? super S, R> step, ReplyTo<R> to) {
        if (moved) {
            to.fail(ErrorCode.NOT_COORDINATOR);
        } else {
            step.run(machine, to, now(), out);
        }
    }

    @Override
    public <R> void submitTransactional(
            TransactionalWriter writer, String id, CoordinatorStep<? super S, R> step, ReplyTo<R> to) {
        submit(id, CoordinatorAccess.WRITE, step, to);
    }

    @Override
    public <R> void submitToAll(
            CoordinatorAccess access, CoordinatorStep<? super S, R> step, Consumer<CombinedResult<R>> done) {
        submit(
                "",
                access,
                step,
                ReplyTo.of(
                        response -> done.accept(new CombinedResult<>(List.of(response), ErrorCode.NONE)),
                        error -> done.accept(new CombinedResult<>(List.of(), error))));
    }
}
