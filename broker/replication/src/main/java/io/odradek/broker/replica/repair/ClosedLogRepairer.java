package io.odradek.broker.replica.repair;

import io.odradek.broker.remote.TierServices;
import io.odradek.broker.remote.rebuild.BucketReader;
import io.odradek.broker.replica.integrity.IntegrityIncidents;
import io.odradek.broker.replica.integrity.IntegrityStats;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.HeldSegment;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.SegmentDamage;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs a segment whose corruption keeps a tiered log from opening, with the bucket's copy of its batches. Nothing is
 * written unless they fit exactly and have the same leader epochs. Confined to its event loop.
 */
public final class ClosedLogRepairer {
    private static final Logger LOG = LoggerFactory.getLogger(ClosedLogRepairer.class);
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int BYTES_MAX = 64 << 20;

    private final ShardContext context;
    private final Disk disk;
    private final @Nullable TierServices services;
    private final IntegrityStats stats;

    /** @param services null while tiered storage is off */
    public ClosedLogRepairer(ShardContext context, Disk disk, @Nullable TierServices services, IntegrityStats stats) {
        this.context = context;
        this.disk = disk;
        this.services = services;
        this.stats = stats;
    }

    /**
     * Repairs the first corrupt range of {@code segment}, if the partition's remote log has it. A store failure is retried.
     *
     * @param stillClosed whether the log is still in place, and is not being opened or replaced
     * @param reopen runs after a repair
     */
    public void repair(PartitionKey key, Path segment, BooleanSupplier stillClosed, Runnable reopen) {
        if (services != null && head(key) != null) {
            new Repair(services, key, segment, stillClosed, reopen).scan();
        }
    }

    private @Nullable RemoteLogHead head(PartitionKey key) {
        return context.brokers().image().tiering().head(key.topicId(), key.partition());
    }

    private final class Repair {
        private final TierServices tier;
        private final PartitionKey key;
        private final Path segment;
        private final BooleanSupplier stillClosed;
        private final Runnable reopen;
        private final BucketReader bucket;
        private int failures;

        Repair(TierServices tier, PartitionKey key, Path segment, BooleanSupplier stillClosed, Runnable reopen) {
            this.tier = tier;
            this.key = key;
            this.segment = segment;
            this.stillClosed = stillClosed;
            this.reopen = reopen;
            this.bucket = new BucketReader(tier, key);
        }

        void scan() {
            context.disk().run(segment, () -> {
                try {
                    HeldSegment held = HeldSegment.ofClosedLog(disk, segment);
                    try (held) {
                        @Nullable SegmentDamage damage = held.findCorruption();
                        if (damage != null) {
                            context.loop().execute(() -> fetch(damage, ByteBuffer.allocate(0), damage.repairOffset()));
                        }
                    }
                } catch (IOException e) {
                    giveUp(LogException.reason(e));
                }
            });
        }

        private void fetch(SegmentDamage damage, ByteBuffer fetched, long offset) {
            if (!stillClosed.getAsBoolean()) {
                return;
            }
            @Nullable RemoteLogHead head = head(key);
            if (head == null || offset < head.manifest().baseOffset() || offset >= head.endOffset()) {
                giveUp("the remote log does not have offset " + offset);
                return;
            }
            if (fetched.limit() > BYTES_MAX) {
                giveUp("more than " + (BYTES_MAX >> 20) + " MiB in a row are damaged");
                return;
            }
            var _ = bucket.read(head, offset, CHUNK_BYTES)
                    .whenComplete((chunk, failure) -> context.loop().execute(() -> {
                        if (failure == null) {
                            ByteBuffer all = ByteBuffer.allocate(fetched.limit() + chunk.sizeInBytes());
                            write(
                                    damage,
                                    all.put(fetched.duplicate())
                                            .put(chunk.joined())
                                            .flip(),
                                    chunk.nextOffset());
                            return;
                        }
                        if (++failures == 1) {
                            LOG.warn(
                                    "Failed to repair {} from the bucket; retrying: {}",
                                    damage,
                                    ObjectStoreException.of(failure).getMessage());
                        }
                        Shard.Timer _ = context.loop()
                                .schedule(() -> fetch(damage, fetched, offset), tier.retryDelayNanos(failures));
                    }));
        }

        private void write(SegmentDamage damage, ByteBuffer batches, long nextOffset) {
            if (!stillClosed.getAsBoolean()) {
                return;
            }
            context.disk().run(segment, () -> {
                try (HeldSegment held = HeldSegment.ofClosedLog(disk, segment)) {
                    // The directory may have been replaced by now, so the damage is looked up in the file that is held.
                    HeldSegment.Mending result = damage.equals(held.findCorruption()) && held.hasEpochsOf(batches)
                            ? held.repair(damage, batches)
                            : new HeldSegment.Mending.Differs();
                    switch (result) {
                        case HeldSegment.Mending.Done _ -> context.loop().execute(() -> onRepaired(damage));
                        case HeldSegment.Mending.NeedsMore _ ->
                            context.loop().execute(() -> fetch(damage, batches, nextOffset));
                        case HeldSegment.Mending.Differs _ -> giveUp("the remote log has other batches there");
                    }
                } catch (IOException e) {
                    giveUp(LogException.reason(e));
                }
            });
        }

        private void onRepaired(SegmentDamage damage) {
            stats.repaired().increment();
            stats.incidents()
                    .add(
                            IntegrityIncidents.Kind.REPAIRED,
                            context.wallClockMs(),
                            key,
                            damage + " was repaired from the bucket");
            LOG.warn("Repaired {} from the bucket. Check the disk.", damage);
            if (stillClosed.getAsBoolean()) {
                reopen.run();
            }
        }

        private void giveUp(String reason) {
            LOG.warn("Cannot repair {} from the bucket: {}", segment, reason);
        }
    }
}
