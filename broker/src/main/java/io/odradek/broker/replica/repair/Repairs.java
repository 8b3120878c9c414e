package io.odradek.broker.replica.repair;

import io.odradek.broker.net.PeerTransport;
import io.odradek.broker.replica.partition.DamageListener;
import io.odradek.broker.replica.partition.IntegrityStats;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.ShardTools;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.BrokerImage;
import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Impatience;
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
public final class Repairs {
    private static final Logger LOG = LoggerFactory.getLogger(Repairs.class);

    /** For so long nothing is tried again where nobody could help. */
    private static final long PAUSE_NANOS = 10_000_000_000L;

    /** What another replica may send to repair one place. */
    private static final int BYTES_MAX = 64 << 20;

    private final ShardTools shard;
    private final String listener;
    private final PeerTransport peers;
    private final DamageListener escalation;
    private final IntegrityStats stats;
    private final Map<PartitionKey, Repair> running = new HashMap<>();
    private final Set<PartitionKey> prefetching = new HashSet<>();
    private final Map<PartitionKey, Long> notBefore = new HashMap<>();

    public Repairs(
            ShardTools shard, String listener, PeerTransport peers, DamageListener escalation, IntegrityStats stats) {
        this.escalation = escalation;
        this.stats = stats;
        this.shard = shard;
        this.listener = listener;
        this.peers = peers;
    }

    /** The batch at that offset is not what was written. Told as often as it is met. */
    public void damaged(PartitionAccess partition, long offset) {
        PartitionKey key = partition.key();
        @Nullable Long pause = notBefore.get(key);
        if (running.containsKey(key) || prefetching.contains(key) || (pause != null && shard.now() - pause < 0)) {
            return;
        }
        notBefore.remove(key);
        begin(partition, offset, new Impatience());
    }

    private void begin(PartitionAccess partition, long offset, Impatience reader) {
        PartitionKey key = partition.key();
        @Nullable HeldSegment held;
        try {
            long committed = partition.replica().highWatermark();
            // A leader's followers cannot fetch past a corrupt batch, so it would never be committed.
            boolean uncommitted = partition.replica().isLeader() && offset >= committed;
            long limit = uncommitted ? partition.log().logEndOffset() : committed;
            held = reader.look(() -> partition.log().hold(offset, limit));
        } catch (ColdRead cold) {
            prefetching.add(key);
            shard.disk().bring(cold, () -> {
                if (prefetching.remove(key)) {
                    begin(partition, offset, reader);
                }
            });
            return;
        } catch (LogException e) {
            shard.disk().logFailed(partition, e);
            return;
        }
        if (held != null) {
            Repair repair = new Repair(partition, held);
            running.put(key, repair);
            repair.look();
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
        private final ArrayDeque<BrokerImage> helpers = new ArrayDeque<>();
        private @Nullable SegmentDamage damage;
        private ByteBuffer given = ByteBuffer.allocate(0);
        private final long committed;
        private final int leaderEpoch;
        private boolean said;

        /** Whether another replica has valid batches there that do not fit into this file. */
        private boolean differs;

        Repair(PartitionAccess partition, HeldSegment held) {
            this.partition = partition;
            this.held = held;
            this.committed = partition.replica().highWatermark();
            this.leaderEpoch = partition.replica().leaderEpoch();
        }

        /** Reads the segment. */
        void look() {
            shard.disk().run(() -> {
                try {
                    @Nullable SegmentDamage found = held.damage();
                    shard.loop().execute(() -> found(found));
                } catch (IOException e) {
                    shard.disk().failed(partition, e);
                    shard.loop().execute(() -> failed(e.getMessage()));
                }
            });
        }

        private void found(@Nullable SegmentDamage found) {
            if (found == null) {
                end();
                return;
            }
            if (found.offset() >= committed) {
                // In a later epoch it may be a truncation instead.
                if (partition.replica().leaderEpoch() == leaderEpoch) {
                    escalate(found);
                } else {
                    end();
                }
                return;
            }
            if (damage != null && found.position() <= damage.position()) {
                failed("the disk does not keep what is written to it");
                return;
            }
            damage = found;
            if (!said) {
                said = true;
                stats.detected().increment();
                LOG.warn(
                        "Partition {}-{}: {} is not what was written there. Nobody is sent it; asking other replicas for it.",
                        partition.topic(),
                        partition.key().partition(),
                        found);
            }
            helpers.clear();
            for (int id : candidates()) {
                @Nullable BrokerImage broker = shard.brokers().image().brokers().get(id);
                if (broker != null && !broker.fenced()) {
                    helpers.add(broker);
                }
            }
            next();
        }

        /** The leader first, then whoever is in sync, then whoever else has a replica. */
        private Set<Integer> candidates() {
            Set<Integer> order = new LinkedHashSet<>();
            shard.brokers()
                    .image()
                    .partition(partition.key().topicId(), partition.key().partition())
                    .ifPresent(image -> {
                        order.add(image.leader());
                        order.addAll(image.isr());
                        order.addAll(image.replicas());
                    });
            order.remove(shard.rules().brokerId());
            return order;
        }

        private void next() {
            @Nullable BrokerImage helper = helpers.poll();
            @Nullable SegmentDamage at = damage;
            if (helper == null && at != null && differs) {
                escalate(at);
                return;
            }
            if (helper == null || at == null) {
                failed("no other replica could give it");
                return;
            }
            given = ByteBuffer.allocate(0);
            ask(helper, at, at.repairOffset());
        }

        private void ask(BrokerImage helper, SegmentDamage at, long offset) {
            BrokerImage.@Nullable Endpoint endpoint = helper.endpoint(listener).orElse(null);
            if (endpoint == null || given.limit() > BYTES_MAX) {
                next();
                return;
            }
            new RepairFetch(shard.loop(), partition.key(), offset, records -> {
                        if (records == null) {
                            next();
                        } else {
                            mend(helper, at, records);
                        }
                    })
                    .begin(peers, endpoint.host(), endpoint.port());
        }

        private void mend(BrokerImage helper, SegmentDamage at, ByteBuffer records) {
            given = ByteBuffer.allocate(given.limit() + records.remaining())
                    .put(given.duplicate())
                    .put(records)
                    .flip();
            ByteBuffer batches = given;
            shard.disk().run(() -> {
                try {
                    HeldSegment.Mending mending = held.mend(at, batches);
                    shard.loop().execute(() -> mended(helper, at, mending));
                } catch (IOException e) {
                    shard.disk().failed(partition, e);
                    shard.loop().execute(() -> failed(e.getMessage()));
                }
            });
        }

        private void mended(BrokerImage helper, SegmentDamage at, HeldSegment.Mending mending) {
            switch (mending) {
                case HeldSegment.Mending.Done(int bytes) -> {
                    stats.repaired().increment();
                    LOG.warn(
                            "Partition {}-{}: repaired {} with {} bytes of broker {}. Look after that disk.",
                            partition.topic(),
                            partition.key().partition(),
                            at,
                            bytes,
                            helper.id());
                    look();
                }
                case HeldSegment.Mending.NeedsMore(long from) -> {
                    differs |= given.limit() > BYTES_MAX;
                    ask(helper, at, from);
                }
                case HeldSegment.Mending.Differs() -> {
                    differs = true;
                    next();
                }
            }
        }

        /** Replicas compact independently, so their segments may differ: the whole log has to be copied. */
        private void escalate(SegmentDamage at) {
            LOG.warn(
                    "Cannot repair {} of {} in place; this replica leaves the ISR if another can lead",
                    at,
                    partition.name());
            escalation.beyondRepair(partition, at + " is corrupt");
            notBefore.put(partition.key(), shard.now() + PAUSE_NANOS);
            end();
        }

        private void failed(@Nullable String why) {
            LOG.error(
                    "Partition {}-{}: {} stays damaged: {}. Reads from there fail with KAFKA_STORAGE_ERROR; the next attempt comes with the next read. If no replica has it, DeleteRecords up to a later offset gives it up.",
                    partition.topic(),
                    partition.key().partition(),
                    damage == null ? held : damage,
                    why);
            notBefore.put(partition.key(), shard.now() + PAUSE_NANOS);
            end();
        }

        private void end() {
            running.remove(partition.key());
            shard.disk().run(() -> {
                try {
                    held.close();
                } catch (IOException e) {
                    LOG.warn("Closing a repaired segment failed.", e);
                }
            });
        }
    }
}
