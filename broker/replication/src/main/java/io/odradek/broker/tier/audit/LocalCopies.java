package io.odradek.broker.tier.audit;

import io.odradek.broker.tier.PartitionTier;
import io.odradek.broker.tier.RemoteLogAlignment;
import io.odradek.broker.tier.StoreCalls;
import io.odradek.broker.tier.upload.LeaderLogReader;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.remote.EncodedObject;
import io.odradek.log.remote.InvalidBatchException;
import io.odradek.log.remote.KeyAllocator;
import io.odradek.log.remote.LogRange;
import io.odradek.log.remote.ObjectWriter;
import io.odradek.log.remote.RangeSummary;
import io.odradek.log.remote.RemoteLog;
import io.odradek.log.remote.RemoteLogCheck;
import io.odradek.log.remote.RemoteProducers;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Stores a replica's own records of a lost object as new objects, for a leader's {@link RepairJob} to find. Confined to
 * the partition's event loop.
 */
final class LocalCopies {
    private final LeaderLogReader reader;
    private final PartitionTier tier;
    private final ObjectStore store;
    private final RemoteLog remote;
    private final KeyAllocator keys;
    private final CompletableFuture<Boolean> result = new CompletableFuture<>();
    private long to;
    private long objectsLeft;

    LocalCopies(LeaderLogReader reader, ObjectStore store, RemoteLog remote, KeyAllocator keys) {
        this.reader = reader;
        this.tier = reader.tier();
        this.store = store;
        this.remote = remote;
        this.keys = keys;
    }

    /** Call it once. It copies only records that are known to be committed, and never completes if the leader epoch ends. */
    CompletableFuture<Boolean> store(RangeSummary lost, long objectsMax) {
        to = lost.endOffset();
        objectsLeft = objectsMax;
        long from = Math.max(
                lost.baseOffset(), Math.max(tier.logStartOffset(), tier.log().logStartOffset()));
        boolean mayDiverge =
                tier.replica().predatesUncleanElection() && RemoteLogAlignment.of(tier) != RemoteLogAlignment.ALIGNED;
        if (from >= to || mayDiverge) {
            return CompletableFuture.completedFuture(true);
        }
        await(RemoteLogCheck.producersAt(store, remote, from), before -> next(from, before));
        return result;
    }

    private void next(long from, RemoteProducers before) {
        reader.read(
                () -> collect(from),
                range -> range.ifPresentOrElse(found -> put(found, before), () -> result.complete(true)),
                this::fail);
    }

    private Optional<LogRange> collect(long from) throws IOException {
        PartitionLog log = tier.log();
        if (objectsLeft == 0 || from < log.logStartOffset()) {
            return Optional.empty();
        }
        if (log.integrity().endOfHolesBelow(to) > from) {
            throw new InvalidBatchException(from);
        }
        reader.hosted().touchFiles();
        long limit = Math.min(to, tier.replica().highWatermark());
        return LogRange.collect(log, from, limit, tier.services().settings().objectBytes());
    }

    private void put(LogRange range, RemoteProducers before) {
        objectsLeft--;
        var options = new ObjectWriter.Options(tier.services().settings().blockBytes(), true);
        long nowMs = tier.loop().wallClockMs();
        long expirationMs = tier.log().config().producerIdExpirationMs();
        tier.services().io().execute(() -> {
            try (range) {
                EncodedObject object = range.encode(remote.partition(), keys, options, before, nowMs, expirationMs);
                await(object.put(store), entry -> next(entry.endOffset(), object.producers()));
            } catch (IOException | RuntimeException e) {
                tier.loop().execute(() -> {
                    if (!tier.isClosed()) {
                        reader.report(e);
                    }
                    fail(e);
                });
            }
        });
    }

    private <T> void await(CompletableFuture<T> request, Consumer<T> next) {
        StoreCalls.await(request, tier.loop(), next, result::completeExceptionally);
    }

    private void fail(Exception cause) {
        result.completeExceptionally(new ObjectStoreException(
                ObjectStoreException.Kind.UNAVAILABLE, "Failed to read the local copy: " + cause.getMessage(), cause));
    }
}
