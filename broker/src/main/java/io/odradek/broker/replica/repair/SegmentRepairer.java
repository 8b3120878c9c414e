package io.odradek.broker.replica.repair;

import io.odradek.broker.net.PeerTransport;
import io.odradek.broker.replica.partition.CorruptionListener;
import io.odradek.broker.replica.partition.IntegrityStats;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.BrokerImage;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.partition.HeldSegment;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.SegmentDamage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts damaged segments right with the bytes of other replicas, in place, one segment of a
 * partition at a time. Confined to its shard; files are read and written on I/O threads.
 */
public final class SegmentRepairer {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRepairer.class);

    /** For so long nothing is tried again where nobody could help. */
    private static final long BACKOFF_NANOS = 10_000_000_000L;

    /** What another replica may send to repair one place. */
    private static final int BYTES_MAX = 64 << 20;

    private final ShardContext context;
    private final String listener;
    private final PeerTransport peers;
    private final CorruptionListener escalation;
    private final IntegrityStats stats;
    private final Map<PartitionKey, Repair> running = new HashMap<>();
    private final Set<PartitionKey> prefetching = new HashSet<>();
    private final Map<PartitionKey, Long> notBefore = new HashMap<>();

    public SegmentRepairer(
            ShardContext context, String listener, PeerTransport peers, CorruptionListener escalation, IntegrityStats stats) {
        this.escalation = escalation;
        this.stats = stats;
        this.context = context;
        this.listener = listener;
        this.peers = peers;
    }

    /** The batch at that offset is not what was written. Told as often as it is met. */
    public void onCorruption(PartitionAccess partition, long offset) {
        PartitionKey key = partition.key();
        @Nullable Long retryAtNanos = notBefore.get(key);
        if (running.containsKey(key) || prefetching.contains(key) || (retryAtNanos != null && context.now() - retryAtNanos < 0)) {
            return;
        }
        notBefore.remove(key);
        begin(partition, offset, new NonBlockingReader());
    }

    private void begin(PartitionAccess partition, long offset, NonBlockingReader reader) {
        PartitionKey key = partition.key();
        @Nullable HeldSegment held;
        try {
            long committed = partition.replica().highWatermark();
            // A leader's followers cannot fetch past a corrupt batch, so it would never be committed.
            boolean uncommitted = partition.replica().isLeader() && offset >= committed;
            long limit = uncommitted ? partition.log().logEndOffset() : committed;
            held = reader.tryRead(() -> partition.log().hold(offset, limit));
        } catch (PageCacheMissException miss) {
            prefetching.add(key);
            context.disk().prefetch(miss, () -> {
                if (prefetching.remove(key)) {
                    begin(partition, offset, reader);
                }
            });
            return;
        } catch (LogException e) {
            context.disk().logFailed(partition, e);
            return;
        }
        if (held != null) {
            Repair repair = new Repair(partition, held);
            running.put(key, repair);
            repair.scan();
        }
    }

    /** A partition has left: nothing more is to be known of it. */
    public void forget(PartitionKey key) {
        prefetching.remove(key);
        notBefore.remove(key);
    }

    /** One segment until it is sound, or nobody can help. */
    private final class Repair {
        private final PartitionAccess partition;
        private final HeldSegment held;
        private final ArrayDeque<BrokerImage> sources = new ArrayDeque<>();
        private @Nullable SegmentDamage damage;
        private ByteBuffer fetched = ByteBuffer.allocate(0);
        private final long committed;
        private final int leaderEpoch;
        private boolean reported;

        /** Whether another replica has valid batches there that do not fit into this file. */
        private boolean differs;

        Repair(PartitionAccess partition, HeldSegment held) {
            this.partition = partition;
            this.held = held;
            this.committed = partition.replica().highWatermark();
            this.leaderEpoch = partition.replica().leaderEpoch();
        }

        /** Reads the segment. */
        void scan() {
            context.disk().run(() -> {
                try {
                    @Nullable SegmentDamage found = held.findCorruption();
                    context.loop().execute(() -> onScanned(found));
                } catch (IOException e) {
                    context.disk().failed(partition, e);
                    context.loop().execute(() -> failed(e.getMessage()));
                }
            });
        }

        private void onScanned(@Nullable SegmentDamage found) {
            if (found == null) {
                finish();
                return;
            }
            if (found.offset() >= committed) {
                // In a later epoch it may be a truncation instead.
                if (partition.replica().leaderEpoch() == leaderEpoch) {
                    escalate(found);
                } else {
                    finish();
                }
                return;
            }
            if (damage != null && found.position() <= damage.position()) {
                failed("the disk does not keep what is written to it");
                return;
            }
            damage = found;
            if (!reported) {
                reported = true;
                stats.detected().increment();
                LOG.warn(
                        "Partition {}-{}: {} is not what was written there. Nobody is sent it; asking other replicas for it.",
                        partition.topic(),
                        partition.key().partition(),
                        found);
            }
            sources.clear();
            for (int id : candidates()) {
                @Nullable BrokerImage broker = context.brokers().image().brokers().get(id);
                if (broker != null && !broker.fenced()) {
                    sources.add(broker);
                }
            }
            next();
        }

        /** The leader first, then whoever is in sync, then whoever else has a replica. */
        private Set<Integer> candidates() {
            Set<Integer> request = new LinkedHashSet<>();
            context.brokers()
                    .image()
                    .partition(partition.key().topicId(), partition.key().partition())
                    .ifPresent(image -> {
                        request.add(image.leader());
                        request.addAll(image.isr());
                        request.addAll(image.replicas());
                    });
            request.remove(context.rules().brokerId());
            return request;
        }

        private void next() {
            @Nullable BrokerImage source = sources.poll();
            @Nullable SegmentDamage range = damage;
            if (source == null && range != null && differs) {
                escalate(range);
                return;
            }
            if (source == null || range == null) {
                failed("no other replica could give it");
                return;
            }
            fetched = ByteBuffer.allocate(0);
            fetchFrom(source, range, range.repairOffset());
        }

        private void fetchFrom(BrokerImage source, SegmentDamage range, long offset) {
            BrokerImage.@Nullable Endpoint endpoint = source.endpoint(listener).orElse(null);
            if (endpoint == null || fetched.limit() > BYTES_MAX) {
                next();
                return;
            }
            new RepairFetch(context.loop(), partition.key(), offset, records -> {
                        if (records == null) {
                            next();
                        } else {
                            applyRepair(source, range, records);
                        }
                    })
                    .start(peers, endpoint.host(), endpoint.port());
        }

        private void applyRepair(BrokerImage source, SegmentDamage range, ByteBuffer records) {
            fetched = ByteBuffer.allocate(fetched.limit() + records.remaining())
                    .put(fetched.duplicate())
                    .put(records)
                    .flip();
            ByteBuffer batches = fetched;
            context.disk().run(() -> {
                try {
                    HeldSegment.Mending result = held.repair(range, batches);
                    context.loop().execute(() -> onRepairApplied(source, range, result));
                } catch (IOException e) {
                    context.disk().failed(partition, e);
                    context.loop().execute(() -> failed(e.getMessage()));
                }
            });
        }

        private void onRepairApplied(BrokerImage source, SegmentDamage range, HeldSegment.Mending result) {
            switch (result) {
                case HeldSegment.Mending.Done(int bytes) -> {
                    stats.repaired().increment();
                    LOG.warn(
                            "Partition {}-{}: repaired {} with {} bytes of broker {}. Look after that disk.",
                            partition.topic(),
                            partition.key().partition(),
                            range,
                            bytes,
                            source.id());
                    scan();
                }
                case HeldSegment.Mending.NeedsMore(long from) -> {
                    differs |= fetched.limit() > BYTES_MAX;
                    fetchFrom(source, range, from);
                }
                case HeldSegment.Mending.Differs() -> {
                    differs = true;
                    next();
                }
            }
        }

        /** Replicas compact independently, so their segments may differ: the whole log has to be copied. */
        private void escalate(SegmentDamage range) {
            LOG.warn(
                    "Cannot repair {} of {} in place; this replica leaves the ISR if another can lead",
                    range,
                    partition.name());
            escalation.beyondRepair(partition, range + " is corrupt");
            notBefore.put(partition.key(), context.now() + BACKOFF_NANOS);
            finish();
        }

        private void failed(@Nullable String reason) {
            LOG.error(
                    "Partition {}-{}: {} stays damaged: {}. Reads from there fail with KAFKA_STORAGE_ERROR; the next attempt comes with the next read. If no replica has it, DeleteRecords up to a later offset gives it up.",
                    partition.topic(),
                    partition.key().partition(),
                    damage == null ? held : damage,
                    reason);
            notBefore.put(partition.key(), context.now() + BACKOFF_NANOS);
            finish();
        }

        private void finish() {
            running.remove(partition.key());
            context.disk().run(() -> {
                try {
                    held.close();
                } catch (IOException e) {
                    LOG.warn("Closing a repaired segment failed.", e);
                }
            });
        }
    }
}
