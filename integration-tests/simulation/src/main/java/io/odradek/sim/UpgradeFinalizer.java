package io.odradek.sim;

import io.odradek.sim.client.SimClient;
import io.odradek.sim.node.SimHost;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.UpdateFeaturesRequest;
import io.odradek.wire.message.UpdateFeaturesResponse;
import java.util.List;

/** In half of the runs that begin at the previous release's level, raises the level during the faults, so that the metadata changes its form. */
final class UpgradeFinalizer {
    private static final short VERSION = 2;
    private static final byte UPGRADE = 1;
    private static final long RETRY_NANOS = 500_000_000;

    private final SimClient client;
    private final List<SimHost> hosts;
    private boolean settled;
    private boolean confirmed;

    UpgradeFinalizer(SimClient client, List<SimHost> hosts) {
        this.client = client;
        this.hosts = hosts;
    }

    void begin(long faultNanos) {
        client.after(client.random().nextLong(2 * faultNanos + 1), this::raise);
    }

    private void raise() {
        if (settled
                || LatestMetadata.of(hosts)
                        .filter(image -> image.level() == ClusterLevel.LATEST)
                        .isPresent()) {
            return;
        }
        var update = new UpdateFeaturesRequest.FeatureUpdateKey(
                ClusterLevel.FEATURE, (short) ClusterLevel.LATEST, false, UPGRADE);
        client.call(
                client.anyBroker(),
                new UpdateFeaturesRequest(2000, List.of(update), false),
                VERSION,
                response -> {
                    confirmed = ((UpdateFeaturesResponse) response).errorCode() == ErrorCode.NONE.code();
                    if (!confirmed) {
                        client.after(RETRY_NANOS, this::raise);
                    }
                },
                _ -> client.after(RETRY_NANOS, this::raise));
    }

    /** Sends no further request. */
    void settle() {
        settled = true;
    }

    /** Whether a request has succeeded. */
    boolean isConfirmed() {
        return confirmed;
    }
}
