package io.odradek.sim.tier;

import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TierSwitch;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.odradek.wire.message.IncrementalAlterConfigsResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Switches the tiering of topics that must keep every record, and changes the brokers' tiering configs. */
final class TierAdmin {
    private static final long MS = 1_000_000;
    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte SET = 0;
    private static final byte DELETE = 1;

    private final SimClient client;
    private final ClientHistory history;
    private final TierPlan plan;
    private final List<String> topics;
    private final List<TierSwitch> switches;
    private boolean settled;

    TierAdmin(SimClient client, ClientHistory history, TierPlan plan, List<String> topics) {
        this.client = client;
        this.history = history;
        this.plan = plan;
        this.topics = topics;
        this.switches = plan.switches().stream()
                .filter(one -> one != TierSwitch.DISCARD)
                .toList();
    }

    /** Each topic is switched on within 10 s, if it was not tiered by default. */
    void begin() {
        topics.forEach(topic -> client.after(client.random().nextLong(10_000) * MS, () -> switchOn(topic)));
        later();
    }

    private void switchOn(String topic) {
        if (!settled) {
            alter(TOPIC, topic, TierSwitch.ON.changes(), succeeded -> {
                if (!succeeded) {
                    client.after(500 * MS, () -> switchOn(topic));
                }
            });
        }
    }

    private void later() {
        client.after(client.random().nextLong(plan.switchEveryMsMax()) * MS, () -> {
            if (!settled) {
                act();
                later();
            }
        });
    }

    private void act() {
        if (client.random().nextInt(5) == 0) {
            String key = TierPlan.pick(client.random(), List.copyOf(TierPlan.DYNAMIC.keySet()));
            long value = TierPlan.pick(client.random(), Objects.requireNonNull(TierPlan.DYNAMIC.get(key)));
            alter(BROKER, "", Map.of(key, String.valueOf(value)), _ -> {});
            return;
        }
        String topic = TierPlan.pick(client.random(), topics);
        TierSwitch next = TierPlan.pick(client.random(), switches);
        alter(TOPIC, topic, next.changes(), _ -> {});
        // Soon enough to interrupt the recall.
        if (next == TierSwitch.OFF && client.random().nextInt(3) == 0) {
            client.after(client.random().nextLong(1_500) * MS, () -> switchOn(topic));
        }
    }

    /** Starts no further switches, and lifts the quotas. */
    void settle() {
        settled = true;
        String unlimited = String.valueOf(Long.MAX_VALUE);
        insist(BROKER, "", Map.of(TierPlan.COPY_RATE, unlimited, TierPlan.FETCH_RATE, unlimited));
    }

    void set(String topic, Map<String, String> changes) {
        insist(TOPIC, topic, changes);
    }

    private void insist(byte type, String name, Map<String, String> changes) {
        alter(type, name, changes, succeeded -> {
            if (!succeeded) {
                client.after(300 * MS, () -> insist(type, name, changes));
            }
        });
    }

    private void alter(byte type, String name, Map<String, String> changes, Consumer<Boolean> done) {
        var configs = new TreeMap<>(changes)
                .entrySet().stream()
                        .map(change -> change.getValue().isEmpty()
                                ? new AlterableConfig(change.getKey(), DELETE, null)
                                : new AlterableConfig(change.getKey(), SET, change.getValue()))
                        .toList();
        client.call(
                client.anyBroker(),
                new IncrementalAlterConfigsRequest(List.of(new AlterConfigsResource(type, name, configs)), false),
                1,
                body -> {
                    var result =
                            ((IncrementalAlterConfigsResponse) body).responses().getFirst();
                    ErrorCode error = ErrorCode.forCode(result.errorCode());
                    history.trace("tier operator", new SimPartition(name, -1), changes + ": " + error);
                    if (error != ErrorCode.NONE
                            && error != ErrorCode.NOT_CONTROLLER
                            && error != ErrorCode.REQUEST_TIMED_OUT
                            && !TierSwitch.isFeaturePending(result.errorMessage())) {
                        history.unexpected("tier operator", changes + " of '" + name + "': " + result);
                    }
                    done.accept(error == ErrorCode.NONE);
                },
                _ -> done.accept(false));
    }
}
