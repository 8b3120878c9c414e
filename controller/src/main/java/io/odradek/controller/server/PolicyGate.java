package io.odradek.controller.server;

import io.odradek.controller.runtime.Answer;
import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.controller.server.Forwarding.Call;
import io.odradek.controller.state.ControllerState.Command;
import io.odradek.controller.state.Decision;
import io.odradek.controller.state.PolicyVerdicts;
import io.odradek.log.shard.Shard;
import io.odradek.wire.codec.Response;
import io.odradek.wire.plugin.Plugins;
import io.odradek.wire.plugin.PolicyPlugin;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code CreateTopicPolicy} and {@code AlterConfigPolicy} without blocking the controller. A dry run of the command
 * finds the items that pass validation, the plug-ins judge them on their own threads, and the command is then decided with
 * the verdicts. Thread-safe.
 */
final class PolicyGate {
    /** A new topic needs one dry run per policy. More are needed only if the metadata changes in between. */
    private static final int DRY_RUNS_MAX = 4;

    private final Shard shard;
    private final ControllerLoop loop;
    private final @Nullable PolicyPlugin<PolicyPlugin.NewTopic> topicPolicy;
    private final @Nullable PolicyPlugin<PolicyPlugin.ConfigChange> configPolicy;

    PolicyGate(Shard shard, ControllerLoop loop, Plugins plugins) {
        this.shard = shard;
        this.loop = loop;
        this.topicPolicy = plugins.createTopicPolicy().orElse(null);
        this.configPolicy = plugins.alterConfigPolicy().orElse(null);
    }

    /**
     * Calls exactly one of the two consumers.
     *
     * @param callWith builds the call, on the caller's thread
     * @param proceed receives the call once its verdicts are known
     * @param unavailable receives the answer if this controller cannot decide now
     */
    <R> void check(
            Function<PolicyVerdicts, Call<R>> callWith,
            Consumer<Call<R>> proceed,
            Consumer<Answer<Response>> unavailable) {
        PolicyVerdicts verdicts = new PolicyVerdicts(topicPolicy != null, configPolicy != null);
        Call<R> call = callWith.apply(verdicts);
        if (topicPolicy == null && configPolicy == null) {
            proceed.accept(call);
        } else {
            shard.execute(() -> new Check<>(call, verdicts, proceed, unavailable).dryRun(DRY_RUNS_MAX));
        }
    }

    /** One request. Confined to the shard. */
    private final class Check<R> {
        private final Call<R> call;
        private final PolicyVerdicts verdicts;
        private final Consumer<Call<R>> proceed;
        private final Consumer<Answer<Response>> unavailable;

        Check(
                Call<R> call,
                PolicyVerdicts verdicts,
                Consumer<Call<R>> proceed,
                Consumer<Answer<Response>> unavailable) {
            this.call = call;
            this.verdicts = verdicts;
            this.proceed = proceed;
            this.unavailable = unavailable;
        }

        void dryRun(int runsLeft) {
            if (runsLeft == 0) {
                proceed.accept(call);
                return;
            }
            Command<R> withoutRecords = (state, now, next) ->
                    Decision.reply(call.command().decide(state, now, next).reply());
            loop.submit(withoutRecords, answer -> {
                if (!(answer instanceof Answer.Done)) {
                    unavailable.accept(answer.map(call.encode()));
                    return;
                }
                Runnable next = () -> dryRun(runsLeft - 1);
                if (!ask(configPolicy, verdicts.configs(), next) && !ask(topicPolicy, verdicts.topics(), next)) {
                    proceed.accept(call);
                }
            });
        }

        /** Whether any item lacked a verdict; then {@code next} runs once they all have one. */
        private <T> boolean ask(@Nullable PolicyPlugin<T> policy, PolicyVerdicts.Verdicts<T> known, Runnable next) {
            List<T> items = known.takePending();
            if (policy == null || items.isEmpty()) {
                return false;
            }
            CompletableFuture<Void> _ = policy.validate(items)
                    .thenAccept(results -> shard.execute(() -> {
                        known.add(items, results);
                        next.run();
                    }));
            return true;
        }
    }
}
