package io.odradek.broker.health;

import io.odradek.broker.metadata.Witness;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ProbeBrokerRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Probes the brokers that the controller asks about, until it stops asking. Confined to the control event loop. */
final class WitnessProbes implements Witness {
    private static final long INTERVAL_NANOS = 250_000_000;

    /** The controller asks after half of the suspect timeout, and needs the result within the other half. */
    private static final long TIMEOUT_NANOS = 500_000_000;

    private final Shard control;
    private final BrokerProbeSender sender;
    private final Runnable onNewResult;
    private final Map<Integer, Target> targets = new TreeMap<>();

    WitnessProbes(Shard control, BrokerProbeSender sender, Runnable onNewResult) {
        this.control = control;
        this.sender = sender;
        this.onNewResult = onNewResult;
    }

    @Override
    public void probe(List<Integer> brokers) {
        targets.keySet().retainAll(brokers);
        sender.closeAllBut(brokers);
        for (int id : brokers) {
            if (!targets.containsKey(id)) {
                var target = new Target(id);
                targets.put(id, target);
                target.probe();
            }
        }
    }

    @Override
    public Map<Integer, Boolean> results() {
        Map<Integer, Boolean> results = new TreeMap<>();
        targets.forEach((id, target) -> {
            if (target.reached != null) {
                results.put(id, target.reached);
            }
        });
        return results;
    }

    private final class Target {
        private final int id;
        private @Nullable Boolean reached;

        Target(int id) {
            this.id = id;
        }

        private boolean isWanted() {
            return equals(targets.get(id));
        }

        void probe() {
            if (!isWanted()) {
                return;
            }
            Shard.Timer timeout = control.schedule(() -> onResult(false), TIMEOUT_NANOS);
            sender.send(id, ProbeBrokerRequest.builder().build(), response -> {
                timeout.cancel();
                onResult(response != null && response.errorCode() != ErrorCode.BROKER_NOT_AVAILABLE.code());
                Shard.Timer _ = control.schedule(this::probe, INTERVAL_NANOS);
            });
        }

        private void onResult(boolean success) {
            if (isWanted() && !Boolean.valueOf(success).equals(reached)) {
                reached = success;
                onNewResult.run();
            }
        }
    }
}
