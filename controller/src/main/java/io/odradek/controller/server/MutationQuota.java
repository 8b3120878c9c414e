package io.odradek.controller.server;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.config.QuotaKeys;
import io.odradek.controller.image.quota.QuotaTrackers;
import io.odradek.controller.image.quota.ClientQuotaLimits;
import io.odradek.controller.image.quota.QuotaType;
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
    private final QuotaTrackers trackers;

    /**
     * A request that changes topics.
     *
     * @param strictSince versions in which clients know that they are refused for it; older ones only wait
     * @param partitions how many it creates or deletes
     */
    record Mutation(int strictSince, ToIntFunction<ClusterImage> partitions, Supplier<Response> rejection) {}

    MutationQuota(Shard shard, ControllerLoop loop) {
        this.shard = shard;
        this.loop = loop;
        Map<String, String> configs = loop.settings().staticConfigs();
        this.trackers = new QuotaTrackers(
                QuotaKeys.CONTROLLER_WINDOWS.in(configs),
                TimeUnit.SECONDS.toNanos(QuotaKeys.CONTROLLER_WINDOW_SECONDS.in(configs)));
    }

    /** Counts them, and returns for how many milliseconds the client has to wait. */
    int record(ForwardRequest request, int partitions) {
        if (request.getInternal()) {
            return 0;
        }
        ClientQuotaLimits clientQuotaLimits = new ClientQuotaLimits(loop.committed().access().quotas());
        ClientQuotaLimits.@Nullable QuotaLimit quotaLimit = clientQuotaLimits.find(QuotaType.MUTATIONS, request.getPrincipal(), request.getClientId());
        return quotaLimit == null
                ? 0
                : (int) TimeUnit.NANOSECONDS.toMillis(
                        trackers.record(QuotaType.MUTATIONS, quotaLimit, partitions, shard.nanoTime()));
    }
}
