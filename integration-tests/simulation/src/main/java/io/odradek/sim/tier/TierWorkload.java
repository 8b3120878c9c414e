package io.odradek.sim.tier;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.io.SimObjectStore.Operation;
import io.odradek.sim.check.BucketInspector;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.RecordSizes;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TransactionalProducer;
import io.odradek.sim.mixed.MixedWorkload;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.SimStore;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.AlterTieringRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tiered storage in one run: the store and its faults, the clients that use old records, and the invariants. */
public final class TierWorkload implements ClusterChecker {
    private static final long MS = 1_000_000;

    private final SimEnvironment world;
    private final TierPlan plan;
    private final List<SimHost> hosts;
    private final MixedWorkload mixed;
    private final SimStore store;
    private final StoreFaults faults;
    private final CommittedHeads heads;
    private final UploadsMatchTheLog uploads;
    private final LocalStartIsCovered localStarts;
    private final TieringIsBounded bounds;
    private final CommitsAreFenced fencing = new CommitsAreFenced();
    private final LateWrites lateWrites;
    private final TieringSettles settles;
    private final BackupsAreConsistent backups;
    private final List<HistoryReader> readers = new ArrayList<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private boolean finishing;
    private @Nullable TierAdmin admin;
    private @Nullable LossyWorkload lossy;
    private @Nullable FragileTopics fragile;

    /** @param partitions those that keep every record, and whose values are {@link RecordId}s */
    public TierWorkload(
            SimEnvironment world,
            SimStore store,
            TierPlan plan,
            List<SimHost> hosts,
            MixedWorkload mixed,
            List<SimPartition> partitions,
            double clockDrift) {
        this.world = world;
        this.plan = plan;
        this.hosts = hosts;
        this.mixed = mixed;
        this.store = store;
        this.faults = new StoreFaults(world, store, plan);
        var inspector = new BucketInspector(store.bucket());
        this.heads = new CommittedHeads(inspector, this::onHead);
        List<SimPartition> identified = new ArrayList<>(partitions);
        identified.add(LossyWorkload.PARTITION);
        this.uploads = new UploadsMatchTheLog(inspector, mixed, identified);
        this.localStarts = new LocalStartIsCovered(heads, mixed);
        this.bounds = new TieringIsBounded(store);
        this.lateWrites = new LateWrites((long) (plan.number(TierPlan.GRACE) / (1 + clockDrift)));
        this.settles = new TieringSettles(store, heads, lateWrites);
        this.backups = new BackupsAreConsistent(store.bucket());
        store.onPut(this::onPut);
        store.bucket().onStore(key -> lateWrites.onStored(key, nowMs()));
        store.bucket().onDelete(this::onDeletion);
    }

    public StoreFaults faults() {
        return faults;
    }

    /** @param transactional the partitions that have transactions; {@code plain} are the others */
    public void begin(
            List<SimPartition> plain,
            List<SimPartition> transactional,
            List<String> otherTopics,
            ClientHistory history,
            Supplier<SimClient> clients) {
        List<SimPartition> all = new ArrayList<>(plain);
        all.addAll(transactional);
        for (SimPartition at : all) {
            readers.add(
                    new HistoryReader(clients.get(), history, at, transactional.contains(at), () -> uploadedEnd(at)));
        }
        readers.forEach(HistoryReader::begin);
        List<String> topics = new ArrayList<>(otherTopics);
        all.stream().map(SimPartition::topic).distinct().forEach(topics::add);
        admin = new TierAdmin(clients.get(), history, plan, topics);
        admin.begin();
    }

    public void expectLargeRecords() {
        bounds.expectBatchesOf(RecordSizes.BATCH_BYTES_MAX);
    }

    /** Names the transactions that backups must keep whole. */
    public void watch(List<TransactionalProducer> producers, List<SimPartition> written) {
        backups.watch(producers, written);
    }

    /** Creates the topic that allows unclean elections, and starts to use it. */
    public void beginLossy(SimClient client, Runnable created) {
        lossy = new LossyWorkload(client, hosts, uploads);
        lossy.create(created);
    }

    /** Creates the topics whose objects the store damages, and starts to use them. */
    public void beginFragile(SimClient client, int replicas, Runnable created) {
        fragile = new FragileTopics(world, client, hosts, heads::latest);
        fragile.create(replicas, created);
    }

    private long uploadedEnd(SimPartition at) {
        refresh();
        return heads.latest()
                .topic(at.topic())
                .map(topic -> heads.highestEnd(new PartitionKey(topic.id(), at.partition())))
                .orElse(0L);
    }

    /** Stops the readers and the administrator. */
    public void settle() {
        readers.forEach(HistoryReader::stop);
        if (lossy != null) {
            lossy.stop();
        }
        if (fragile != null) {
            fragile.stop();
        }
        if (admin != null) {
            admin.settle();
        }
    }

    /** Starts the last lookups. Call it when every record is committed. */
    public void finishReaders() {
        readers.forEach(HistoryReader::finish);
        finishing = true;
    }

    /** The prefixes of the partitions that were read during the faults. */
    public Map<SimPartition, List<RecordId>> prefixes() {
        Map<SimPartition, List<RecordId>> prefixes = new TreeMap<>();
        readers.forEach(reader -> prefixes.put(reader.at(), reader.records()));
        return prefixes;
    }

    @Override
    public void metadataApplied(ClusterImage image) {
        heads.observe(image);
        lateWrites.onMetadata(heads.latest(), nowMs());
    }

    private void refresh() {
        heads.refresh(hosts);
        backups.onMetadata(heads.latest());
        lateWrites.onMetadata(heads.latest(), nowMs());
    }

    /** A controller received these operations. */
    public void onRequest(AlterTieringRequest request) {
        fencing.onRequest(request);
    }

    private void onPut(int hostId, String key, List<ByteBuffer> content) {
        if (fragile != null) {
            fragile.damage().onPut(key, content);
        }
        if (key.endsWith(".data")) {
            hosts.stream().filter(host -> host.id() == hostId).forEach(uploads::onUpload);
        }
    }

    private void onDeletion(String key) {
        refresh();
        heads.onDeletion(key);
        backups.onDeletion(key);
        count("objects deleted", 1);
    }

    private void onHead(HeadChange change) {
        world.detail(change::toString);
        RemoteLogHead before = change.before();
        fencing.check(change);
        uploads.check(change);
        localStarts.check(change);
        mixed.headCommitted(
                change.key(),
                change.after(),
                change.isRewrite() ? change.objects() : change.added(),
                new BucketInspector(store.bucket()));
        count("compaction commits", before != null && change.after().cleanedTo() > before.cleanedTo() ? 1 : 0);
        count("remote logs activated", before == null ? 1 : 0);
        count(
                change.isRewrite() ? "objects rewritten" : "objects uploaded",
                change.added().size());
    }

    private void count(String what, long more) {
        counts.merge(what, more, Long::sum);
    }

    @Override
    public void acknowledged(SimPartition at, RecordId first, int count, long offset) {
        uploads.acknowledged(at, first, count, offset);
    }

    @Override
    public void read(SimPartition at, long offset, RecordId record) {
        uploads.read(at, offset, record);
    }

    @Override
    public void poll(List<SimHost> all) {
        refresh();
        localStarts.poll(all);
        bounds.poll(all);
        if (fragile != null) {
            fragile.damage().poll();
            if (finishing && admin != null) {
                fragile.finish(all, admin);
            }
        }
        if (finishing) {
            dropHeldBackups();
        }
    }

    private void dropHeldBackups() {
        @Nullable BackupPin pin = heads.latest().tiering().backup();
        for (long id : pin == null ? List.<Long>of() : pin.held()) {
            String key = new BackupKey(BucketLayout.of(heads.latest()).backups(), id, BackupKey.COMPLETE).toString();
            count("held backups dropped", store.bucket().contains(key) ? 1 : 0);
            store.bucket().remove(key);
        }
    }

    /** Describes what keeps tiering from being at rest; empty if nothing does. */
    public String describePending() {
        refresh();
        if (fragile != null && !fragile.isDone()) {
            return "the fragile topics have not been read; " + settles.describePending(hosts);
        }
        return readers.stream().allMatch(HistoryReader::isDone)
                ? settles.describePending(hosts)
                : "a history reader has not finished";
    }

    /** Counts the operations by kind. */
    public Map<String, Long> counts() {
        Map<String, Long> all = new TreeMap<>(counts);
        if (fragile != null) {
            fragile.damage().injected().forEach((kind, count) -> all.put(kind, (long) count));
        }
        all.put("backups restored", backups.count());
        all.put(
                "offset lookups",
                readers.stream().mapToLong(HistoryReader::lookups).sum());
        heads.latest()
                .topic(LossyWorkload.PARTITION.topic())
                .filter(topic -> topic.partitions().getFirst().uncleanLeaderEpoch() > 0)
                .ifPresent(_ -> all.put("runs with an unclean election", 1L));
        for (Operation operation : Operation.values()) {
            all.put("store " + operation, store.requests(operation));
        }
        return all;
    }

    private long nowMs() {
        return world.scheduler().nowNanos() / MS;
    }
}
