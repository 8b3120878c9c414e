package io.odradek.broker.replica.repair;

import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.replica.integrity.IntegrityIncidents;
import io.odradek.broker.replica.integrity.IntegrityStats;
import io.odradek.broker.replica.partition.CorruptionListener;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.HeldSegment;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.SegmentDamage;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs corrupt segments in place with bytes fetched from other replicas or the bucket, one segment per partition at a time.
 * Confined to its event loop; files are read and written on I/O threads.
 */
public final class SegmentRepairer {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRepairer.class);

    /** The backoff after a failed repair. */
    private static final long BACKOFF_NANOS = 10_000_000_000L;

    /** The most that is fetched from another replica to repair one range. */
    private static final int BYTES_MAX = 64 << 20;

    private final ShardContext context;
    private final String listener;
    private final PeerTransport peers;
    private final CorruptionListener escalation;
    private final IntegrityStats stats;
    private final Map<PartitionKey, Repair> running = new HashMap<>();
    private final Set<PartitionKey> prefetching = new HashSet<>();
    private final Map<PartitionKey, Long> notBefore = new HashMap<>();

    /** The first corrupt batch of each segment that has one, by the segment's file. */
    private final Map<String, CorruptBatch> corrupt = new LinkedHashMap<>();

    /**
     * A batch that is known to be corrupt.
     *
     * @param offset the first offset that cannot be read
     * @param failure why the last repair failed; null during the first attempt
     */
    public record CorruptBatch(
            PartitionAccess partition,
            long offset,
            String location,
            @Nullable String failure) {}

    public SegmentRepairer(
            ShardContext context,
            String listener,
            PeerTransport peers,
            CorruptionListener escalation,
            IntegrityStats stats) {
        this.escalation = escalation;
        this.stats = stats;
        this.context = context;
        this.listener = listener;
        this.peers = peers;
    }

    /** Reports a corrupt batch at the offset. May be called each time the batch is encountered. */
    public void onCorruption(PartitionAccess partition, long offset) {
        @Nullable Long retryAtNanos = notBefore.get(partition.key());
        if (retryAtNanos == null || context.now() - retryAtNanos >= 0) {
            var _ = tryRepair(partition, offset);
        }
    }

    /** Starts a repair regardless of the backoff, which may be due to another segment. Returns false while the partition has one. */
    boolean tryRepair(PartitionAccess partition, long offset) {
        PartitionKey key = partition.key();
        if (running.containsKey(key) || prefetching.contains(key)) {
            return false;
        }
        notBefore.remove(key);
        begin(partition, offset, new NonBlockingReader());
        return true;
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
            Repair repair = new Repair(partition, held, offset);
            running.put(key, repair);
            repair.scan();
        }
    }

    /** Drops the state of a partition that has gone offline. */
    public void forget(PartitionKey key) {
        prefetching.remove(key);
        notBefore.remove(key);
        if (!corrupt.isEmpty()) {
            corrupt.values().removeIf(batch -> batch.partition.key().equals(key));
        }
        @Nullable Repair repair = running.get(key);
        if (repair != null) {
            repair.forgotten = true;
        }
    }

    /** The corrupt batches that are still part of their logs. */
    public List<CorruptBatch> unrepaired() {
        corrupt.values()
                .removeIf(batch -> batch.offset < batch.partition.log().logStartOffset()
                        || batch.offset >= batch.partition.log().logEndOffset());
        return List.copyOf(corrupt.values());
    }

    private static boolean isUploaded(PartitionAccess partition, long offset) {
        @Nullable PartitionTier tier = partition.tier();
        @Nullable RemoteLogHead head = tier == null ? null : tier.head();
        return head != null && offset < head.endOffset();
    }

    /** Has a tiered partition serve its corrupt segments from the bucket. */
    private void redirectReads(PartitionAccess partition) {
        @Nullable PartitionTier tier = partition.tier();
        if (tier != null && !tier.isClosed()) {
            tier.setCorruptBelow(corrupt.values().stream()
                    .filter(batch -> batch.partition.equals(partition) && isUploaded(partition, batch.offset))
                    .filter(batch -> batch.offset >= partition.log().logStartOffset())
                    .mapToLong(batch -> partition.log().segmentEnd(batch.offset))
                    .max()
                    .orElse(0));
        }
    }

    /** Another replica's broker. */
    private final class ReplicaSource implements RepairSource {
        private final PartitionKey key;
        private final int brokerId;
        private final BrokerImage.Endpoint endpoint;

        ReplicaSource(PartitionKey key, int brokerId, BrokerImage.Endpoint endpoint) {
            this.key = key;
            this.brokerId = brokerId;
            this.endpoint = endpoint;
        }

        @Override
        public String name() {
            return "broker " + brokerId;
        }

        @Override
        public void fetch(long offset, Consumer<@Nullable ByteBuffer> callback) {
            new RepairFetch(context.loop(), key, offset, callback).start(peers, endpoint.host(), endpoint.port());
        }
    }

    /** Repairs one segment until it is valid or no replica can supply the data. */
    private final class Repair {
        private final PartitionAccess partition;
        private final HeldSegment held;
        private final ArrayDeque<RepairSource> sources = new ArrayDeque<>();
        private @Nullable BucketRepairSource bucket;
        private @Nullable SegmentDamage damage;
        private ByteBuffer fetched = ByteBuffer.allocate(0);
        private final long committed;
        private final int leaderEpoch;
        private final long requestedOffset;
        private boolean reported;

        /** Whether its log was closed meanwhile. */
        private boolean forgotten;

        /** Whether another replica has valid batches there that do not fit into this file. */
        private boolean differs;

        Repair(PartitionAccess partition, HeldSegment held, long requestedOffset) {
            this.requestedOffset = requestedOffset;
            this.partition = partition;
            this.held = held;
            this.committed = partition.replica().highWatermark();
            this.leaderEpoch = partition.replica().leaderEpoch();
        }

        /** Scans the segment for the next corrupt range. */
        void scan() {
            context.disk().run(partition.log().directory(), () -> {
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
                corrupt.remove(held.toString());
                redirectReads(partition);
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
                failed("the data is still corrupt after it was rewritten");
                return;
            }
            damage = found;
            @Nullable CorruptBatch known = corrupt.get(held.toString());
            remember(found, known == null ? null : known.failure);
            // A retry by the timer has found nothing new.
            if (!reported && (known == null || !isUploaded(partition, known.offset))) {
                reported = true;
                stats.detected().increment();
                LOG.warn(
                        "Corrupt batch in {}-{} at {}; it is withheld from clients and will be repaired"
                                + " from another replica.",
                        partition.topic(),
                        partition.key().partition(),
                        found);
            }
            sources.clear();
            for (int id : candidates()) {
                @Nullable
                BrokerImage broker = context.brokers().image().brokers().get(id);
                if (broker != null && !broker.fenced()) {
                    broker.endpoint(listener)
                            .ifPresent(endpoint -> sources.add(new ReplicaSource(partition.key(), id, endpoint)));
                }
            }
            @Nullable PartitionTier tier = partition.tier();
            if (tier != null && isUploaded(partition, found.offset())) {
                bucket = new BucketRepairSource(tier);
                sources.add(bucket);
            }
            next();
        }

        private void remember(SegmentDamage range, @Nullable String failure) {
            if (!forgotten) {
                // The segment's first corrupt batch may lie below the log start offset.
                long offset = range.offset() < partition.log().logStartOffset() ? requestedOffset : range.offset();
                corrupt.put(held.toString(), new CorruptBatch(partition, offset, range.toString(), failure));
                redirectReads(partition);
            }
        }

        /** The leader first, then the in-sync replicas, then the other replicas. */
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
            @Nullable RepairSource source = sources.poll();
            @Nullable SegmentDamage range = damage;
            if (source == null && range != null && bucket != null && bucket.differs() && discard(range)) {
                return;
            }
            // While the bucket may still supply the batches, the log is not given up.
            if (source == null && range != null && differs && (bucket == null || bucket.differs())) {
                escalate(range);
                return;
            }
            if (source == null || range == null) {
                failed(
                        bucket == null
                                ? "no other replica could supply it"
                                : "neither another replica nor the bucket could supply it");
                return;
            }
            fetched = ByteBuffer.allocate(0);
            fetchFrom(source, range, range.repairOffset());
        }

        private void fetchFrom(RepairSource source, SegmentDamage range, long offset) {
            if (fetched.limit() > BYTES_MAX) {
                next();
                return;
            }
            source.fetch(offset, records -> {
                if (records == null) {
                    next();
                } else {
                    applyRepair(source, range, records);
                }
            });
        }

        /** Leaves the segment's uploaded records to the bucket. Returns false if that would not cover the corruption. */
        private boolean discard(SegmentDamage range) {
            @Nullable PartitionTier tier = partition.tier();
            @Nullable RemoteLogHead head = tier == null ? null : tier.head();
            long offset = Math.max(range.offset(), requestedOffset);
            if (forgotten || tier == null || head == null || offset >= head.endOffset()) {
                return false;
            }
            long end = Math.min(partition.log().segmentEnd(offset), head.endOffset());
            corrupt.remove(held.toString());
            redirectReads(partition);
            if (end > tier.unusableBelow()) {
                String detail =
                        "%s is corrupt; the offsets below %d are now read from the bucket".formatted(range, end);
                stats.repaired().increment();
                stats.incidents().add(IntegrityIncidents.Kind.REPAIRED, context.wallClockMs(), partition.key(), detail);
                LOG.warn("Partition {}: {}. Check the disk.", partition.name(), detail);
                tier.discardLocalBelow(end);
            }
            notBefore.put(partition.key(), context.now() + BACKOFF_NANOS);
            finish();
            return true;
        }

        private void applyRepair(RepairSource source, SegmentDamage range, ByteBuffer records) {
            fetched = ByteBuffer.allocate(fetched.limit() + records.remaining())
                    .put(fetched.duplicate())
                    .put(records)
                    .flip();
            ByteBuffer batches = fetched;
            context.disk().run(partition.log().directory(), () -> {
                try {
                    HeldSegment.Mending result = held.repair(range, batches);
                    context.loop().execute(() -> onRepairApplied(source, range, result));
                } catch (IOException e) {
                    context.disk().failed(partition, e);
                    context.loop().execute(() -> failed(e.getMessage()));
                }
            });
        }

        private void onRepairApplied(RepairSource source, SegmentDamage range, HeldSegment.Mending result) {
            switch (result) {
                case HeldSegment.Mending.Done(int bytes) -> {
                    stats.repaired().increment();
                    stats.incidents()
                            .add(
                                    IntegrityIncidents.Kind.REPAIRED,
                                    context.wallClockMs(),
                                    partition.key(),
                                    "%s was repaired from %s".formatted(range, source.name()));
                    LOG.warn(
                            "Partition {}-{}: repaired {} with {} bytes from {}. Check the disk.",
                            partition.topic(),
                            partition.key().partition(),
                            range,
                            bytes,
                            source.name());
                    scan();
                }
                case HeldSegment.Mending.NeedsMore(long from) -> {
                    differs |= fetched.limit() > BYTES_MAX;
                    fetchFrom(source, range, from);
                }
                case HeldSegment.Mending.Differs() -> {
                    differs = true;
                    source.onMismatch();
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
            remember(range, "no other replica has an identical copy");
            escalation.beyondRepair(partition, range + " is corrupt");
            notBefore.put(partition.key(), context.now() + BACKOFF_NANOS);
            finish();
        }

        private void failed(@Nullable String reason) {
            @Nullable CorruptBatch known = corrupt.get(held.toString());
            if (damage != null) {
                remember(damage, String.valueOf(reason));
            }
            if (known != null && isUploaded(partition, known.offset)) {
                retryLater(known, reason);
                return;
            }
            LOG.error(
                    "Failed to repair {}-{} at {}: {}. Reads of that range fail with KAFKA_STORAGE_ERROR,"
                            + " and the next read retries the repair. If no replica has the records, discard them"
                            + " with DeleteRecords up to a later offset.",
                    partition.topic(),
                    partition.key().partition(),
                    damage == null ? held : damage,
                    reason);
            notBefore.put(partition.key(), context.now() + BACKOFF_NANOS);
            finish();
        }

        /** Reads go to the bucket meanwhile, so none of them would trigger the next attempt. */
        private void retryLater(CorruptBatch known, @Nullable String reason) {
            if (known.failure == null) {
                LOG.warn(
                        "Failed to repair {} at {}: {}. That range is read from the bucket until a retry succeeds.",
                        partition.name(),
                        known.location,
                        reason);
            }
            String file = held.toString();
            notBefore.put(partition.key(), context.now() + BACKOFF_NANOS);
            Shard.Timer _ = context.loop()
                    .schedule(
                            () -> {
                                @Nullable CorruptBatch still = corrupt.get(file);
                                if (still != null
                                        && still.offset >= still.partition.log().logStartOffset()) {
                                    onCorruption(still.partition, still.offset);
                                }
                            },
                            BACKOFF_NANOS);
            finish();
        }

        private void finish() {
            running.remove(partition.key());
            context.disk().run(partition.log().directory(), () -> {
                try {
                    held.close();
                } catch (IOException e) {
                    LOG.warn("Failed to close a segment after its repair.", e);
                }
            });
        }
    }
}
