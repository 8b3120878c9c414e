package io.odradek.broker.api.txn;

import io.odradek.broker.api.CoordinatorCallback;
import io.odradek.broker.api.ProducerIdManager;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.coordinator.txn.TransactionCoordinator.ProducerResult;
import io.odradek.wire.api.ErrorCode;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Runs a transaction coordinator operation that determines a producer id and epoch. If the coordinator needs a new
 * producer id, allocates one and runs the operation again.
 */
record ProducerIdResolver(ProducerIdManager ids, Coordinators<TransactionCoordinator> coordinators) {

    interface Operation {
        void run(
                TransactionCoordinator coordinator,
                OptionalLong newId,
                ReplyTo<ProducerResult> to,
                StepTime now,
                CoordinatorEffects out);
    }

    void submit(String transactionalId, Operation operation, Consumer<ProducerResult> callback) {
        submit(transactionalId, operation, OptionalLong.empty(), callback);
    }

    private void submit(
            String transactionalId, Operation operation, OptionalLong newId, Consumer<ProducerResult> callback) {
        CoordinatorStep<TransactionCoordinator, ProducerResult> step =
                (coordinator, to, now, out) -> operation.run(coordinator, newId, to, now, out);
        Consumer<ProducerResult> onResult = identity -> {
            if (identity.needsProducerId()) {
                ids.next(id -> {
                    if (id == ProducerIdManager.NONE) {
                        callback.accept(ProducerResult.failed(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
                    } else {
                        submit(transactionalId, operation, OptionalLong.of(id), callback);
                    }
                });
            } else {
                callback.accept(identity);
            }
        };
        coordinators.submit(
                transactionalId,
                CoordinatorAccess.WRITE,
                step,
                new CoordinatorCallback<>(onResult, ProducerResult::failed));
    }
}
