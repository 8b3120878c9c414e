package io.odradek.controller.server.admin;

import io.odradek.controller.image.Uuids;
import io.odradek.controller.runtime.CommandResult;
import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.controller.server.admin.ForwardedRequestHandler.Call;
import io.odradek.controller.state.ControllerState.Command;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.PolicyVerdicts;
import io.odradek.log.shard.Shard;
import io.odradek.wire.codec.Response;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.plugin.Plugins;
import io.odradek.wire.plugin.PolicyPlugin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code CreateTopicPolicy} and {@code AlterConfigPolicy} without blocking the controller. A dry run of the
 * command finds the items that pass validation, the plug-ins check them on their own threads, and the command then runs
 * with the verdicts. Thread-safe.
 */
final class PolicyGate {
    /** A new topic needs one dry run per policy. More are needed only if the metadata changes in between. */
    private static final int DRY_RUNS_MAX = 4;

    private static final int REVIEWS_MAX = 256;

    /** Longer than a broker retries a forwarded request by default. */
    private static final long REVIEW_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Map<UUID, Review> reviews = new HashMap<>();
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
     * @param unavailable receives the result if this controller cannot decide now
     */
    <R> void check(
            ForwardRequest request,
            Function<PolicyVerdicts, Call<R>> callWith,
            Consumer<Call<R>> proceed,
            Consumer<CommandResult<Response>> unavailable) {
        if (topicPolicy == null && configPolicy == null) {
            proceed.accept(callWith.apply(PolicyVerdicts.withoutPolicies()));
            return;
        }
        @Nullable
        Review review = request.hasRequestId() ? reviewOf(Uuids.fromProto(request.getRequestId())) : new Review();
        if (review == null) {
            shard.execute(() -> unavailable.accept(new CommandResult.Busy<>()));
            return;
        }
        Attempt<R> attempt = new Attempt<>(callWith.apply(review.verdicts), review, proceed, unavailable);
        shard.execute(() -> attempt.dryRun(DRY_RUNS_MAX));
    }

    /** Null while there are too many unfinished ones. To evict one would make its next attempt call the policy again, without end. */
    private @Nullable Review reviewOf(UUID requestId) {
        synchronized (reviews) {
            if (reviews.size() >= REVIEWS_MAX
                    && !reviews.containsKey(requestId)
                    && !reviews.values().removeIf(review -> review.finished)) {
                return null;
            }
            return reviews.computeIfAbsent(requestId, _ -> {
                shard.execute(() -> shard.schedule(() -> forget(requestId), REVIEW_NANOS));
                return new Review();
            });
        }
    }

    private void forget(UUID requestId) {
        synchronized (reviews) {
            reviews.remove(requestId);
        }
    }

    /**
     * The policy verdicts on one request. A broker resends a request after
     * {@code controller.quorum.request.timeout.ms}; its attempts share the verdicts, or a slower policy could never
     * complete. Confined to the event loop.
     */
    private final class Review {
        private final PolicyVerdicts verdicts = new PolicyVerdicts(topicPolicy != null, configPolicy != null);

        /** Not empty while a plug-in is being called. */
        private final List<Runnable> waiting = new ArrayList<>();

        /** Whether an attempt has ended. Also read by other threads. */
        private volatile boolean finished;

        /** Whether any item lacked a verdict; then {@code next} runs once the plug-in has returned. */
        <T> boolean requestVerdicts(@Nullable PolicyPlugin<T> policy, PolicyVerdicts.Verdicts<T> known, Runnable next) {
            List<T> items = known.pending();
            if (policy == null || items.isEmpty()) {
                return false;
            }
            waiting.add(next);
            if (waiting.size() == 1) {
                CompletableFuture<Void> _ = policy.validate(items)
                        .thenAccept(results -> shard.execute(() -> {
                            known.add(items, results);
                            List<Runnable> resumed = List.copyOf(waiting);
                            waiting.clear();
                            resumed.forEach(Runnable::run);
                        }));
            }
            return true;
        }
    }

    /** One attempt of a request. Confined to the event loop. */
    private final class Attempt<R> {
        private final Call<R> call;
        private final Review review;
        private final Consumer<Call<R>> proceed;
        private final Consumer<CommandResult<Response>> unavailable;

        Attempt(Call<R> call, Review review, Consumer<Call<R>> proceed, Consumer<CommandResult<Response>> unavailable) {
            this.call = call;
            this.review = review;
            this.proceed = proceed;
            this.unavailable = unavailable;
        }

        void dryRun(int runsLeft) {
            if (runsLeft == 0) {
                review.finished = true;
                proceed.accept(call);
                return;
            }
            Command<R> withoutRecords = (state, now, next) ->
                    Decision.reply(call.command().decide(state, now, next).reply());
            loop.submit(withoutRecords, result -> {
                if (!(result instanceof CommandResult.Done)) {
                    review.finished = true;
                    unavailable.accept(result.map(call.encode()));
                    return;
                }
                Runnable next = () -> dryRun(runsLeft - 1);
                if (!review.requestVerdicts(configPolicy, review.verdicts.configs(), next)
                        && !review.requestVerdicts(topicPolicy, review.verdicts.topics(), next)) {
                    review.finished = true;
                    proceed.accept(call);
                }
            });
        }
    }
}
