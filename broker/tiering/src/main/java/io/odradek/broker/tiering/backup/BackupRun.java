package io.odradek.broker.tiering.backup;

import io.odradek.broker.remote.TierServices;
import io.odradek.broker.remote.TieringCommitClient;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.backup.BackupFormat;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupPartRef;
import io.odradek.wire.control.tiering.BackupAttempt;
import io.odradek.wire.control.tiering.BackupPhase;
import io.odradek.wire.control.tiering.BeginBackup;
import io.odradek.wire.control.tiering.EndBackup;
import io.odradek.wire.control.tiering.PinBackup;
import io.odradek.wire.control.tiering.TieringOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The housekeeper's work for one backup: it begins the attempt, follows the participants through the cut, copies the
 * schemas, waits for the uploads, and publishes the index. Confined to the control event loop.
 */
final class BackupRun {

    private static final Logger LOG = LoggerFactory.getLogger(BackupRun.class);

    /** For one phase that needs only the controller, and for one that needs the store. */
    private static final long PHASE_TIMEOUT_MS = 15_000;

    private static final long STORE_TIMEOUT_MS = 300_000;

    /**
     * @param holdMs the lease of the hold on markers
     * @param uploadWaitMs how long the partitions may take to reach the cut
     * @param bestEffort whether to publish despite an obstacle
     */
    record Limits(int holdMs, long uploadWaitMs, boolean bestEffort) {}

    private final TierServices services;
    private final BackupSources sources;
    private final BackupIndexBuilder indexes;
    private final Limits limits;
    private final Consumer<String> onEnd;
    private final long token;
    private final List<TieringCommitClient.Call> calls = new ArrayList<>();

    /** The default instance until the metadata shows it. */
    private BackupAttempt attempt = BackupAttempt.getDefaultInstance();

    private @Nullable BackupDraft draft;
    private @Nullable CompletableFuture<List<BackupPartRef>> schemas;
    private Shard.@Nullable Timer deadline;
    private boolean awaitingUploads;
    private boolean published;
    private boolean ended;

    /** @param onEnd receives what the backup lacks or why it was abandoned; empty on success */
    BackupRun(
            TierServices services,
            BackupSources sources,
            BackupIndexBuilder indexes,
            Limits limits,
            Consumer<String> onEnd) {
        this.services = services;
        this.sources = sources;
        this.indexes = indexes;
        this.limits = limits;
        this.onEnd = onEnd;
        this.token = services.random().nextLong() | 1;
    }

    void start() {
        var begin = BeginBackup.newBuilder()
                .setPreviousId(
                        services.view().current().tiering().backupAttempt().getId())
                .setToken(token)
                .setHoldMs(limits.holdMs);
        setDeadline(PHASE_TIMEOUT_MS, () -> end("the controller did not respond"));
        submit(TieringOperation.newBuilder().setBeginBackup(begin), () -> {});
    }

    void onMetadata(ClusterImage image, ImageDelta delta) {
        BackupAttempt now = image.tiering().backupAttempt();
        if (now.getToken() != token) {
            if (attempt.getToken() == token) {
                end("another broker began a backup");
            }
            return;
        }
        boolean newPhase = now.getPhase() != attempt.getPhase();
        attempt = now;
        Optional<Integer> lost = lostParticipant(image);
        if (lost.isPresent()) {
            end("broker " + lost.get() + " was fenced or restarted during the cut");
        } else if (!now.getProblem().isEmpty() && !limits.bestEffort) {
            end(now.getProblem());
        } else if (newPhase) {
            onPhase(image);
        } else if (awaitingUploads) {
            Objects.requireNonNull(draft).update(delta);
            checkUploads();
        }
    }

    private Optional<Integer> lostParticipant(ClusterImage image) {
        return attempt.getWaitingList().stream()
                .filter(id -> {
                    @Nullable BrokerImage broker = image.brokers().get(id);
                    return broker == null || broker.fenced() || broker.epoch() > attempt.getId();
                })
                .findFirst();
    }

    /** This broker is a participant, so it sees every phase. */
    private void onPhase(ClusterImage image) {
        BackupPhase phase = attempt.getPhase();
        if (phase == BackupPhase.CUT) {
            draft = new BackupDraft(image);
        }
        if (phase == BackupPhase.UPLOAD) {
            setDeadline(STORE_TIMEOUT_MS, () -> end("reading the brokers' parts timed out"));
            readPart(0);
        } else {
            setDeadline(
                    phase == BackupPhase.STORE ? STORE_TIMEOUT_MS : PHASE_TIMEOUT_MS,
                    () -> end("brokers %s did not finish phase %s".formatted(attempt.getWaitingList(), phase)));
        }
    }

    /** One at a time, because a part holds the offsets of all its broker's groups. */
    private void readPart(int index) {
        BackupDraft current = Objects.requireNonNull(draft);
        if (index == attempt.getParticipantsCount()) {
            current.onPartsRead(attempt.getProblem());
            copySchemas(current);
            return;
        }
        String key = BackupKey.part(current.directory(), attempt.getId(), attempt.getParticipants(index))
                .toString();
        CompletableFuture<Optional<BackupDraft.Part>> part = services.retries()
                .run(() -> services.store()
                        .getAll(key, BackupFormat.MAX_BYTES)
                        .thenApplyAsync(bytes -> BackupDraft.Part.decode(key, bytes), services.io()))
                .thenApply(Optional::of);
        // A broker that could not store its part has reported that.
        then(attempt.getProblem().isEmpty() ? part : part.exceptionally(_ -> Optional.empty()), read -> {
            read.ifPresent(current::add);
            readPart(index + 1);
        });
    }

    private void copySchemas(BackupDraft current) {
        Optional<UUID> topic = schemasTopic(services.view().current());
        if (!topic.equals(schemasTopic(current.image()))) {
            current.onSchemasFailed("it was created or deleted during the cut");
        } else if (topic.isPresent()) {
            setDeadline(STORE_TIMEOUT_MS, () -> end("copying _schemas timed out"));
            schemas = sources.readSchemas(
                    log -> SchemasBackup.start(services, log, current.directory(), attempt.getId()));
            // The copy completes on the control event loop.
            then(schemas.handle((objects, failure) -> onSchemas(current, objects, failure)), this::awaitUploads);
            return;
        }
        awaitUploads(current);
    }

    private static BackupDraft onSchemas(
            BackupDraft current, List<BackupPartRef> objects, @Nullable Throwable failure) {
        if (failure == null) {
            current.addSchemas(objects);
        } else {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            current.onSchemasFailed(
                    String.valueOf(Objects.requireNonNullElse(cause, failure).getMessage()));
        }
        return current;
    }

    private static Optional<UUID> schemasTopic(ClusterImage image) {
        return image.topic(SchemasTopic.NAME).map(TopicImage::id);
    }

    private void awaitUploads(BackupDraft current) {
        awaitingUploads = true;
        setDeadline(limits.uploadWaitMs, this::onUploadTimeout);
        current.update(services.view().current());
        checkUploads();
    }

    private void checkUploads() {
        BackupDraft current = Objects.requireNonNull(draft);
        if (!limits.bestEffort && !current.obstacles().isEmpty()) {
            end(current.obstacles().getFirst());
        } else if (!current.isWaiting()) {
            publish(current);
        }
    }

    /** After a whole interval, a backup with what has been uploaded is better than another attempt. */
    private void onUploadTimeout() {
        BackupDraft current = Objects.requireNonNull(draft);
        current.stopWaiting(services.view().current());
        publish(current);
    }

    private void publish(BackupDraft current) {
        awaitingUploads = false;
        setDeadline(STORE_TIMEOUT_MS, () -> end("publishing it timed out"));
        BackupAttempt cut = attempt;
        var key = new BackupKey(
                current.directory(), cut.getId(), current.isComplete() ? BackupKey.COMPLETE : BackupKey.PARTIAL);
        long intervalMs = services.settings().backupIntervalMs();
        then(services.retries().run(() -> new BackupRotation(services, key).plan()), plan -> {
            CompletableFuture<Void> stored = CompletableFuture.supplyAsync(
                            () -> BackupFormat.encode(indexes.build(current, cut, plan.held(), intervalMs)),
                            services.io())
                    .thenCompose(bytes ->
                            services.retries().run(() -> services.store().put(key.toString(), List.of(bytes))));
            then(stored.thenApply(_ -> key), _ -> onPublished(current, key, plan));
        });
    }

    private void onPublished(BackupDraft current, BackupKey key, BackupRotation.Plan plan) {
        LOG.debug("Published the backup {}", key);
        published = true;
        if (!key.isComplete()) {
            end("only a partial backup was published: " + current.obstacles().getFirst());
            return;
        }
        // The pin releases the objects of the expired backups, which must no longer be listed by then.
        CompletableFuture<Void> expired = plan.expired().isEmpty()
                ? CompletableFuture.allOf()
                : services.retries().run(() -> services.store().delete(plan.expired()));
        then(expired.thenApply(_ -> key), _ -> pin(current, key, plan));
    }

    private void pin(BackupDraft current, BackupKey key, BackupRotation.Plan plan) {
        var pin = PinBackup.newBuilder()
                .setStoreId(current.image().tiering().storeId())
                .setBackup(new BackupPin(
                                attempt.getCutOffset(),
                                attempt.getCutMs(),
                                key.toString(),
                                plan.keptFrom(),
                                plan.held())
                        .toProto());
        submit(
                TieringOperation.newBuilder().setPinBackup(pin),
                () -> end(
                        current.obstacles().isEmpty()
                                ? ""
                                : "the last backup lacks records: "
                                        + current.obstacles().getFirst()));
    }

    boolean isPublished() {
        return published;
    }

    private void submit(TieringOperation.Builder operation, Runnable onAccepted) {
        calls.add(services.commits().submit(operation.build(), services.control(), result -> {
            if (result.error() == ErrorCode.NONE) {
                onAccepted.run();
            } else {
                end("the controller rejected it: " + result.message());
            }
        }));
    }

    private <T> void then(CompletableFuture<T> future, Consumer<T> next) {
        var _ = future.whenComplete((value, failure) -> services.control().execute(() -> {
            if (failure != null) {
                end(String.valueOf(ObjectStoreException.of(failure).getMessage()));
            } else if (!ended) {
                next.accept(value);
            }
        }));
    }

    private void setDeadline(long ms, Runnable action) {
        if (deadline != null) {
            deadline.cancel();
        }
        long boundedMs = Math.min(ms, TimeUnit.DAYS.toMillis(1));
        deadline = services.control().schedule(action, TimeUnit.MILLISECONDS.toNanos(boundedMs));
    }

    private void end(String problem) {
        if (!ended) {
            cancel();
            // Parts are written after the cut.
            if (draft != null && services.isStoreWritable()) {
                BackupCleaner.run(services, draft.directory(), attempt.getId());
            }
            onEnd.accept(problem);
        }
    }

    /** Ends the attempt, which also releases the markers. */
    void cancel() {
        ended = true;
        calls.forEach(TieringCommitClient.Call::cancel);
        if (schemas != null) {
            schemas.cancel(false);
        }
        if (deadline != null) {
            deadline.cancel();
        }
        TieringCommitClient.Call call = services.commits()
                .submit(
                        TieringOperation.newBuilder()
                                .setEndBackup(EndBackup.newBuilder().setToken(token))
                                .build(),
                        services.control(),
                        _ -> {});
        // The next attempt replaces this one anyway, so these calls must not pile up while the controller is down.
        Shard.Timer _ = services.control().schedule(call::cancel, TimeUnit.MILLISECONDS.toNanos(PHASE_TIMEOUT_MS));
    }
}
