package io.odradek.sim;

import io.odradek.sim.node.SimHost;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.MirrorAction;
import java.util.Map;

/** What keeps one scratch topic from being copied. */
enum TopicFault {
    CREATED_AGAIN,
    PAUSED,
    /** Its only replica is down. */
    OFFLINE;

    static final String TOPIC = "scratch";

    void createTopic(MirrorSite source) {
        source.createTopic(
                TOPIC, 1, this == OFFLINE ? 1 : 3, this == OFFLINE ? Map.of("min.insync.replicas", "1") : Map.of());
    }

    /** Returns what makes the source available again. */
    Runnable inject(MirrorSite source, MirrorSite copy) {
        switch (this) {
            case CREATED_AGAIN -> {
                var _ = source.deleteTopic(TOPIC, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
                createTopic(source);
            }
            case PAUSED -> copy.alter(MirrorAction.PAUSE, TOPIC, false);
            case OFFLINE -> {
                int replica = source.image()
                        .topic(TOPIC)
                        .orElseThrow()
                        .partitions()
                        .getFirst()
                        .replicas()
                        .getFirst();
                SimHost host = source.hosts.get(source.ids.indexOf(replica));
                host.kill();
                host.holdForMaintenance(true);
                return () -> {
                    host.holdForMaintenance(false);
                    host.start();
                };
            }
        }
        var _ = source.produce(TOPIC, 0, source.batch(1, null, "new"));
        return () -> {};
    }
}
