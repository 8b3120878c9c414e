package io.odradek.controller.runtime;

import io.odradek.controller.state.ControllerState;
import io.odradek.log.shard.Shard;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically removes expired delegation tokens on the active controller, so that the metadata does not keep them
 * forever. Brokers reject them even before that. Confined to the controller's event loop.
 */
public final class DelegationTokenExpiry implements ControllerLoop.LeadershipListener {
    private static final Logger LOG = LoggerFactory.getLogger(DelegationTokenExpiry.class);

    private final Shard shard;
    private final ControllerLoop loop;
    private Shard.@Nullable Timer next;

    public DelegationTokenExpiry(Shard shard, ControllerLoop loop) {
        this.shard = shard;
        this.loop = loop;
        loop.addListener(this);
    }

    @Override
    public void onLeadershipGained(int term) {
        scheduleCheck();
    }

    @Override
    public void onLeadershipLost(int term) {
        if (next != null) {
            next.cancel();
            next = null;
        }
    }

    private void scheduleCheck() {
        if (loop.settings().tokenSecret().isPresent()) {
            next = shard.schedule(
                    this::removeExpired,
                    TimeUnit.MILLISECONDS.toNanos(loop.settings().tokenCheckMs()));
        }
    }

    private void removeExpired() {
        loop.submit(ControllerState.removeExpiredTokens(shard.wallClockMs()), result -> {
            if (result instanceof CommandResult.Done<Integer>(Integer removed) && removed > 0) {
                LOG.info("Removed {} expired delegation tokens", removed);
            }
        });
        scheduleCheck();
    }
}
