package io.odradek.broker.tiering.maintenance;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.tiering.WorkBudget;
import io.odradek.broker.tiering.audit.AuditContext;
import io.odradek.broker.tiering.audit.PartitionAudit;
import io.odradek.broker.tiering.identity.StoreIdProposer;
import io.odradek.broker.tiering.identity.StoreVerifier;
import io.odradek.broker.tiering.retention.TieredRetention;
import io.odradek.broker.tiering.sweep.HeldBackups;
import io.odradek.broker.tiering.sweep.OldestBackup;
import io.odradek.broker.tiering.sweep.PurgeRunner;
import io.odradek.broker.tiering.sweep.RemoteSweeper;
import io.odradek.broker.tiering.sweep.SweepContext;
import io.odradek.broker.tiering.upload.LeaderLogReader;
import io.odradek.broker.tiering.upload.PartitionUploader;
import io.odradek.broker.tiering.upload.UploadContext;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.TieringImage;
import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.Objects;

/**
 * A broker's routine work on tiered storage: store identity, activation, uploads, retention, audits, sweeps and purge tasks. It
 * must receive the metadata after the replicas. Thread-safe.
 */
public final class TierMaintenance implements MetadataListener {

    /** The retention checks that read a manifest at a time. */
    private static final int LOOKUPS_MAX = 4;

    private final TierServices services;
    private final List<ShardTierTasks> shards;
    private final StoreIdProposer proposer;
    private final StoreVerifier verifier;
    private final UploadContext uploads;
    private final SweepContext sweeps;
    private final AuditContext audits;
    private final WorkBudget lookups;
    private final PurgeRunner purges;

    public TierMaintenance(TierServices services, List<Shard> loops) {
        this.services = services;
        this.shards =
                loops.stream().map(loop -> new ShardTierTasks(services, loop)).toList();
        this.proposer = new StoreIdProposer(services);
        this.verifier = new StoreVerifier(services, this::wakeAll);
        this.uploads = new UploadContext(services, verifier::onRequestFailed);
        this.sweeps = new SweepContext(
                services,
                new WorkBudget(services.control(), () -> ObjectStoreConfig.CONCURRENT_MAINTENANCE / 2),
                new HeldBackups(services),
                new OldestBackup(services),
                verifier::onRequestFailed);
        this.audits = new AuditContext(services, verifier::onRequestFailed);
        this.lookups = new WorkBudget(services.control(), () -> LOOKUPS_MAX);
        this.purges = new PurgeRunner(sweeps);
        services.onSettingsChange(_ -> wakeAll());
    }

    /** Attaches the parts of a newly tiered replica, on its event loop. */
    public void attach(HostedPartition hosted, PartitionTier tier) {
        var reader = new LeaderLogReader(hosted, tier);
        var sweeper = new RemoteSweeper(tier, sweeps);
        var uploader = new PartitionUploader(reader, uploads, sweeper);
        var retention = new TieredRetention(reader, uploader, lookups);
        var audit = new PartitionAudit(reader, sweeper, audits);
        tier.attach(audit);
        tier.attach(sweeper);
        tier.attach(retention);
        tier.attach(uploader);
        shards.stream()
                .filter(shard -> shard.loop().equals(tier.loop()))
                .findFirst()
                .orElseThrow()
                .add(new ShardTierTasks.Tasks(tier, retention, uploader, sweeper, audit));
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        proposer.check();
        verifier.check();
        if (delta.tieringChanged() && concernsReplicas(delta.before().tiering(), image.tiering())) {
            wakeAll();
        } else if (delta.tieringChanged() || !delta.brokers().isEmpty()) {
            purges.check();
        }
    }

    private static boolean concernsReplicas(TieringImage before, TieringImage after) {
        return !before.storeId().equals(after.storeId())
                || !before.verifications().equals(after.verifications())
                || !Objects.equals(before.backup(), after.backup());
    }

    private void wakeAll() {
        purges.check();
        shards.forEach(shard -> shard.loop().execute(shard::wakeAll));
    }

    /** The replicas' parts end when the replicas are closed. */
    public void close() {
        services.control().execute(() -> {
            proposer.close();
            verifier.close();
            purges.close();
        });
    }
}
