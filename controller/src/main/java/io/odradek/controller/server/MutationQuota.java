package io.odradek.controller.server;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.config.QuotaKeys;
import io.odradek.controller.image.quota.Accounts;
import io.odradek.controller.image.quota.Limits;
import io.odradek.controller.image.quota.Quota;
import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.log.shard.Shard;
import io.odradek.wire.codec.Response;
import io.odradek.wire.control.ForwardRequest;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** How many partitions clients create and delete (KIP-599). Confined to the controller's shard. */
final class MutationQuota {
    static final String EXCEEDED = "The throttling quota has been exceeded.";

    private final Shard shard;
    private final ControllerLoop loop;
    private final Accounts accounts;

    /**
     * A request that changes topics.
     *
     * @param strictSince versions in which clients know that they are refused for it; older ones only wait
     * @param partitions how many it creates or deletes
     */
    record Mutation(int strictSince, ToIntFunction<ClusterImage> partitions, Supplier<Response> refusal) {}

    MutationQuota(Shard shard, ControllerLoop loop) {
        this.shard = shard;
        this.loop = loop;
        Map<String, String> configs = loop.settings().staticConfigs();
        this.accounts = new Accounts(
                QuotaKeys.CONTROLLER_WINDOWS.in(configs),
                TimeUnit.SECONDS.toNanos(QuotaKeys.CONTROLLER_WINDOW_SECONDS.in(configs)));
    }

    /** Counts them, and returns for how many milliseconds the client has to wait. */
    int take(ForwardRequest request, int partitions) {
        if (request.getInternal()) {
            return 0;
        }
        Limits limits = new Limits(loop.committed().access().quotas());
        Limits.@Nullable Limit limit = limits.find(Quota.MUTATIONS, request.getPrincipal(), request.getClientId());
        return limit == null
                ? 0
                : (int) TimeUnit.NANOSECONDS.toMillis(
                        accounts.take(Quota.MUTATIONS, limit, partitions, shard.nanoTime()));
    }
}
