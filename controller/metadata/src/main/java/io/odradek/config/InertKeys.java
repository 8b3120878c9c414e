package io.odradek.config;

import static io.odradek.config.ConfigKey.ofBoolean;
import static io.odradek.config.ConfigKey.ofInt;
import static io.odradek.config.ConfigKey.ofLong;

import java.util.List;
import java.util.stream.Stream;

/**
 * Dynamic keys of Apache Kafka that tune a component that Odradek does not have. They are validated and stored, because
 * refusing one would fail a request that also changes other keys.
 */
final class InertKeys {
    private InertKeys() {}

    static final String NO_TIERED_STORAGE = "there is no tiered storage.";
    private static final String NO_BUFFER_CACHE = "coordinators have no buffer cache to size.";

    static final ConfigKey<Long> LOCAL_RETENTION_BYTES = tieredLong("log.local.retention.bytes", -2, -2);
    static final ConfigKey<Long> LOCAL_RETENTION_MS = tieredLong("log.local.retention.ms", -2, -2);
    static final ConfigKey<Long> COPY_LAG_BYTES = tieredLong("log.remote.copy.lag.bytes", -1, -1);
    static final ConfigKey<Long> COPY_LAG_MS = tieredLong("log.remote.copy.lag.ms", 0, -1);
    static final List<ConfigKey<Boolean>> ASSIGNOR_OFFLOAD = Stream.of("consumer", "share", "streams")
            .map(type -> inert(ofBoolean(
                    "group." + type + ".assignor.offload.enable",
                    true,
                    "assignors run on the coordinator's event loop.")))
            .toList();

    static final List<ConfigKey<?>> ALL = Stream.<ConfigKey<?>>concat(
                    ASSIGNOR_OFFLOAD.stream(),
                    Stream.of(
                            inert(ofInt(
                                    "background.threads",
                                    10,
                                    1,
                                    "background work runs on the event loops and on num.io.threads.")),
                            inert(ofInt(
                                    "group.coordinator.cached.buffer.max.bytes", 1_048_588, 524_288, NO_BUFFER_CACHE)),
                            inert(ofInt(
                                    "share.coordinator.cached.buffer.max.bytes", 1_048_588, 524_288, NO_BUFFER_CACHE)),
                            inert(ofBoolean("follower.fetch.last.tiered.offset.enable", false, NO_TIERED_STORAGE)),
                            LOCAL_RETENTION_BYTES,
                            LOCAL_RETENTION_MS,
                            COPY_LAG_BYTES,
                            COPY_LAG_MS,
                            tieredInt("remote.fetch.max.wait.ms", 500),
                            tieredLong("remote.list.offsets.request.timeout.ms", 30_000, 1),
                            tieredLong("remote.log.index.file.cache.total.size.bytes", 1L << 30, 1),
                            tieredInt("remote.log.manager.copier.thread.pool.size", 10),
                            tieredLong("remote.log.manager.copy.max.bytes.per.second", Long.MAX_VALUE, 1),
                            tieredInt("remote.log.manager.expiration.thread.pool.size", 10),
                            tieredLong("remote.log.manager.fetch.max.bytes.per.second", Long.MAX_VALUE, 1),
                            tieredInt("remote.log.manager.follower.thread.pool.size", 2),
                            tieredInt("remote.log.reader.threads", 10)))
            .toList();

    private static ConfigKey<Long> tieredLong(String name, long byDefault, long min) {
        return inert(ofLong(name, byDefault, min, NO_TIERED_STORAGE));
    }

    private static ConfigKey<Integer> tieredInt(String name, int byDefault) {
        return inert(ofInt(name, byDefault, 1, NO_TIERED_STORAGE));
    }

    private static <T> ConfigKey<T> inert(ConfigKey<T> key) {
        return key.dynamic().withoutEffect();
    }
}
