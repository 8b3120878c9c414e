package io.odradek.broker.tiering.recovery;

import io.odradek.broker.remote.ManifestJob;
import io.odradek.broker.remote.ManifestJobRun;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.RemoteLogs;
import io.odradek.broker.remote.TierListener;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.remote.KeyAllocator;
import io.odradek.log.remote.ManifestEditor;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.RemoteLog;
import io.odradek.log.remote.RootSearch;
import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the newest complete manifest in the bucket to a head that a quorum recovery may have rolled back. No other job
 * runs before that: a sweep would take the later objects for garbage, and an upload would build on a manifest that may
 * be deleted. Confined to the partition's event loop.
 *
 * <p>The generation only rises by 1, although the manifest's keys have higher ones. That is safe because the recovery
 * raises the leader epoch: new keys differ from all old ones, and each old one is either referenced or garbage.
 */
public final class HeadRecovery implements ManifestJob, TierListener {
    private static final Logger LOG = LoggerFactory.getLogger(HeadRecovery.class);

    /** A root that is corrupt this often is corrupt in the bucket. */
    private static final int CORRUPT_READS_MAX = 3;

    private final PartitionTier tier;
    private final TierServices services;
    private Shard.Timer retry = () -> {};
    private int failures;
    private int corruptReads;

    private HeadRecovery(PartitionTier tier) {
        this.tier = tier;
        this.services = tier.services();
    }

    /** A head can only become recovered while the broker is down, so other replicas need no part. */
    public static void attachIfNeeded(PartitionTier tier) {
        @Nullable RemoteLogHead head = tier.head();
        if (head != null && head.isRecovered()) {
            tier.attach(new HeadRecovery(tier));
        }
    }

    @Override
    public boolean recoversHead() {
        return true;
    }

    @Override
    public void onRoleChange() {
        submit();
    }

    @Override
    public void onHead() {
        submit();
    }

    @Override
    public void onClosed() {
        retry.cancel();
    }

    private void submit() {
        retry.cancel();
        @Nullable RemoteLogHead head = tier.head();
        if (head != null && head.isRecovered()) {
            var _ = tier.submit(this);
        }
    }

    @Override
    public void start(ManifestJobRun run) {
        if (!run.head().isRecovered()) {
            run.finish();
        } else if (services.isStoreWritable()) {
            new Attempt(run).tryLaterRoot();
        } else {
            backOff(run);
        }
    }

    private void backOff(ManifestJobRun run) {
        retryAfter(run, services.retryDelayNanos(++failures));
    }

    private void retryAfter(ManifestJobRun run, long nanos) {
        run.finish();
        retry.cancel();
        retry = tier.loop().schedule(this::submit, nanos);
    }

    /** Tries the later roots, newest first, and then the head's own. */
    private final class Attempt {
        private final ManifestJobRun run;
        private final RemoteLogHead head;
        private final RootSearch search;

        Attempt(ManifestJobRun run) {
            this.run = run;
            this.head = run.head();
            this.search = new RootSearch(
                    services.store(),
                    logOf(head.manifest()),
                    head.directory(),
                    head.generation(),
                    corruptReads >= CORRUPT_READS_MAX);
        }

        private RemoteLog logOf(ManifestRef manifest) {
            return RemoteLogs.view(tier, manifest, head.startOffset(), RemoteLogs.directSource(services));
        }

        void tryLaterRoot() {
            await(search.next(), found -> found.ifPresentOrElse(this::tryManifest, this::tryOwnRoot));
        }

        private void tryManifest(ManifestRef manifest) {
            PartitionLog log = tier.log();
            long laterEpochAt = log.endOffsetForEpoch(manifest.endEpoch()).endOffset();
            if (!reachesLocalLog(manifest.endOffset())) {
                tryLaterRoot();
            } else if (laterEpochAt >= 0 && laterEpochAt < Math.min(manifest.endOffset(), log.logEndOffset())) {
                tryPrefix(manifest, laterEpochAt);
            } else {
                commit(manifest);
            }
        }

        /** A later leader that lacked the end of these objects has written other records there, which must survive. */
        private void tryPrefix(ManifestRef manifest, long divergesAt) {
            RemoteLog log = logOf(manifest);
            await(log.objectAt(divergesAt), object -> {
                long end = object.isEmpty() ? -1 : object.get().baseOffset();
                if (end <= manifest.baseOffset() || end < head.endOffset() || !reachesLocalLog(end)) {
                    tryLaterRoot();
                    return;
                }
                var keys = new KeyAllocator(
                        head.directory(),
                        run.nextGeneration(),
                        run.leaderEpoch(),
                        services.random().nextLong());
                var editor = new ManifestEditor(
                        services.store(),
                        log.source(),
                        keys,
                        services.settings().manifestFanOut());
                await(editor.replaceSuffix(manifest, end, List.of()), this::commit);
            });
        }

        private void tryOwnRoot() {
            if (!reachesLocalLog(head.endOffset())) {
                reportGap();
            } else if (head.startOffset() >= head.endOffset()) {
                commit(head.manifest());
            } else {
                await(search.isComplete(head.manifest()), complete -> {
                    if (complete) {
                        commit(head.manifest());
                    } else {
                        reportGap();
                    }
                });
            }
        }

        private boolean reachesLocalLog(long endOffset) {
            return Math.max(head.startOffset(), endOffset) >= tier.log().logStartOffset();
        }

        private void commit(ManifestRef found) {
            // Objects below the log start offset were not checked, and the next upload would read the last one.
            ManifestRef manifest = found.endOffset() <= head.startOffset()
                    ? ManifestRef.empty(found.endOffset(), found.endEpoch())
                    : found;
            if (manifest.baseOffset() > head.startOffset()) {
                // Only objects below the log start offset are ever dropped, so this repeats a lost change.
                tier.advanceStart(manifest.baseOffset());
                backOff(run);
                return;
            }
            run.commitRepair(manifest, outcome -> {
                if (outcome == ManifestJobRun.Outcome.COMMITTED) {
                    LOG.info(
                            "Verified the remote log of {}-{} after a quorum recovery: it ends at offset {}; the"
                                    + " recovered metadata had {}.",
                            tier.topic(),
                            tier.key().partition(),
                            manifest.endOffset(),
                            head.endOffset());
                    tier.resolve(TieringProblem.Kind.GAP);
                    run.finish();
                } else if (outcome == ManifestJobRun.Outcome.REJECTED) {
                    backOff(run);
                }
            });
        }

        private void reportGap() {
            tier.report(
                    TieringProblem.Kind.GAP,
                    ("After a quorum recovery, the bucket has no complete manifest for offsets %d to %d; they may have"
                                    + " expired. Uploads wait. Put the objects back, or give the records up with"
                                    + " kafka-delete-records.sh at offset %2$d.")
                            .formatted(
                                    head.startOffset(),
                                    Math.max(head.endOffset(), tier.log().logStartOffset())));
            retryAfter(run, TimeUnit.MILLISECONDS.toNanos(services.settings().taskIntervalMs()));
        }

        private <T> void await(CompletableFuture<T> request, Consumer<T> next) {
            var _ = request.whenComplete((result, failure) -> tier.loop().execute(() -> {
                if (run.isCancelled()) {
                    return;
                }
                if (failure == null) {
                    next.accept(result);
                    return;
                }
                ObjectStoreException cause = ObjectStoreException.of(failure);
                corruptReads += cause.kind() == ObjectStoreException.Kind.CORRUPT ? 1 : 0;
                tier.report(
                        TieringProblem.Kind.GAP,
                        "Failed to verify the remote log after a quorum recovery: " + cause.getMessage());
                backOff(run);
            }));
        }
    }
}
