package io.odradek.broker.tiering.audit;

import io.odradek.broker.remote.ManifestJob;
import io.odradek.broker.remote.ManifestJobRun;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.RemoteLogAudit;
import io.odradek.broker.remote.RemoteLogs;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.tiering.StoreCalls;
import io.odradek.broker.tiering.sweep.RemoteSweeper;
import io.odradek.broker.tiering.upload.LeaderLogReader;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.remote.DirectSource;
import io.odradek.log.remote.KeyAllocator;
import io.odradek.log.remote.ManifestEditor;
import io.odradek.log.remote.ManifestNode;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.RemoteKey;
import io.odradek.log.remote.RemoteLog;
import io.odradek.log.remote.RemoteLogCheck;
import io.odradek.log.remote.RemoteLogSalvage;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the lost page or object at one offset by what the leader's log and the bucket have. A lost page becomes its
 * objects, of which some may turn out to be lost in turn. Confined to the partition's event loop.
 */
final class RepairJob implements ManifestJob {
    private static final Logger LOG = LoggerFactory.getLogger(RepairJob.class);

    /** Uploads wait for the job. */
    private static final int COPIES_MAX = 16;

    private final LeaderLogReader reader;
    private final PartitionTier tier;
    private final TierServices services;
    private final RemoteSweeper sweeper;
    private final ObjectStore store;
    private final long offset;
    private final CompletableFuture<Optional<RemoteLogCheck.Result>> result = new CompletableFuture<>();

    RepairJob(LeaderLogReader reader, RemoteSweeper sweeper, ObjectStore store, long offset) {
        this.reader = reader;
        this.tier = reader.tier();
        this.services = tier.services();
        this.sweeper = sweeper;
        this.store = store;
        this.offset = offset;
    }

    /** The damage if nothing could be done about it. Otherwise the offset is to be checked again. */
    CompletableFuture<Optional<RemoteLogCheck.Result>> result() {
        return result;
    }

    /** The damage is confirmed first, because the manifest in which it was found may have been replaced and swept. */
    @Override
    public void start(ManifestJobRun run) {
        var _ = result.whenComplete((_, _) -> run.finish());
        RemoteLog log = RemoteLogs.view(
                tier, run.head().manifest(), tier.logStartOffset(), new DirectSource(store, services.io()));
        var check = new RemoteLogCheck(store, log, RemoteLogAudit.Scope.between(offset, offset + 1), _ -> true);
        await(
                run,
                check.next(),
                found -> found.filter(one -> one.damage() != null)
                        .ifPresentOrElse(damage -> repair(run, log, damage), () -> result.complete(Optional.empty())));
    }

    /** Without its marker, the store is another one, or is not mounted. */
    private void repair(ManifestJobRun run, RemoteLog log, RemoteLogCheck.Result damage) {
        var keys = new KeyAllocator(
                run.head().directory(),
                run.nextGeneration(),
                run.leaderEpoch(),
                services.random().nextLong());
        await(run, store.get(BucketLayout.of(tier.image()).marker(), 0, 1), _ -> {
            int copies = damage.node() instanceof ObjectEntry ? COPIES_MAX : 0;
            await(
                    run,
                    new LocalCopies(reader, store, log, keys)
                            .store(damage.node().summary(), copies),
                    copiedAll -> salvage(
                            run, log, damage, keys, copiedAll && tier.settings().acceptLoss()));
        });
    }

    private void salvage(
            ManifestJobRun run, RemoteLog log, RemoteLogCheck.Result damage, KeyAllocator keys, boolean mayAccept) {
        ManifestNode lost = damage.node();
        var loss = lossOf(run.head(), lost);
        boolean accepts = mayAccept && lost instanceof ObjectEntry;
        await(run, new RemoteLogSalvage(store, log, loss, keys, accepts).run(), found -> {
            if (lost instanceof ObjectEntry
                    && !accepts
                    && found.gaps().size() == found.objects().size()) {
                result.complete(Optional.of(damage));
                return;
            }
            var editor = new ManifestEditor(
                    store, log.source(), keys, services.settings().manifestFanOut());
            await(run, editor.replaceLost(log.manifest(), lost, found.objects()), manifest -> {
                String outcome = found.gaps().isEmpty()
                        ? "all records were found"
                        : (accepts ? "remote.log.accept.loss gives up " : "still missing: ") + found.gaps();
                run.commitRepair(manifest, commit -> onCommit(commit, damage, outcome));
            });
        });
    }

    private RemoteLogSalvage.Loss lossOf(RemoteLogHead head, ManifestNode lost) {
        Set<String> directories = new TreeSet<>(head.inheritedDirectories());
        directories.add(head.directory());
        directories.add(RemoteKey.directoryOf(lost.key()));
        int unclean = tier.partition().map(PartitionImage::uncleanLeaderEpoch).orElse(0);
        // A page lists the objects of earlier leaders too, which must not all be refused for an unknown offset.
        boolean follows =
                lost.summary().endEpoch() >= unclean && (lost instanceof ObjectEntry || head.uncleanOffset() >= 0);
        return new RemoteLogSalvage.Loss(
                lost, lost.summary().endOffset(), directories, follows ? unclean : 0, head.uncleanOffset());
    }

    private void onCommit(ManifestJobRun.Outcome commit, RemoteLogCheck.Result damage, String outcome) {
        sweeper.onRepair();
        if (commit == ManifestJobRun.Outcome.COMMITTED) {
            LOG.warn(
                    "Repaired the remote log of {}-{} ({}): {}",
                    tier.topic(),
                    tier.key().partition(),
                    damage,
                    outcome);
            services.counters().repairs().increment();
            tier.resolve(TieringProblem.Kind.OBJECT_MISSING);
            tier.resolve(TieringProblem.Kind.OBJECT_CORRUPT);
        }
        result.complete(Optional.empty());
    }

    private <T> void await(ManifestJobRun run, CompletableFuture<T> request, Consumer<T> next) {
        StoreCalls.await(
                request,
                tier.loop(),
                value -> {
                    if (!run.isCancelled()) {
                        next.accept(value);
                    }
                },
                cause -> {
                    if (!run.isCancelled()) {
                        sweeper.onAbandonedObjects();
                    }
                    result.completeExceptionally(cause);
                });
    }

    @Override
    public void cancelled() {
        result.complete(Optional.empty());
    }
}
