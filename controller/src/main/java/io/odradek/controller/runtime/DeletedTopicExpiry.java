package io.odradek.controller.runtime;

import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.tiering.OrphanedUntieredStarts;
import io.odradek.controller.state.topic.DeletedTopicRetention;
import io.odradek.log.shard.Shard;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Periodically purges expired deleted topics, and what earlier releases left of others, on the active controller. Confined to the controller's event loop. */
public final class DeletedTopicExpiry implements ControllerLoop.LeadershipListener {
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Shard shard;
    private final ControllerLoop loop;
    private Shard.@Nullable Timer next;

    /** Only a previous controller can have left orphans, so the search ends once it finds none. */
    private boolean mayHaveOrphans;

    public DeletedTopicExpiry(Shard shard, ControllerLoop loop) {
        this.shard = shard;
        this.loop = loop;
        loop.addListener(this);
    }

    @Override
    public void onLeadershipGained(int term) {
        mayHaveOrphans = true;
        check();
    }

    @Override
    public void onLeadershipLost(int term) {
        if (next != null) {
            next.cancel();
            next = null;
        }
    }

    private void check() {
        next = shard.schedule(this::check, CHECK_NANOS);
        loop.submit(ControllerState.Command.of(DeletedTopicRetention::publishRetention));
        if (DeletedTopicRetention.needsExpiry(loop.committed().deletedTopics())) {
            purge();
        }
        mayHaveOrphans = mayHaveOrphans && OrphanedUntieredStarts.existIn(loop.committed());
        if (mayHaveOrphans) {
            loop.submit(ControllerState.Command.of(OrphanedUntieredStarts::remove));
        }
    }

    private void purge() {
        loop.submit(
                ControllerState.Command.of(context -> DeletedTopicRetention.purgeExpired(context, shard.wallClockMs())),
                result -> {
                    if (result instanceof CommandResult.Done<Boolean>(Boolean more) && more) {
                        shard.execute(this::purge);
                    }
                });
    }
}
