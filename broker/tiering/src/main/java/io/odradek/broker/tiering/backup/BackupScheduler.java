package io.odradek.broker.tiering.backup;

import io.odradek.broker.remote.TierServices;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.TieringImage;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.log.shard.Shard;
import io.odradek.wire.control.tiering.BackupPhase;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins a backup whenever one is due, while this broker is the housekeeper. A backup that meets an obstacle is
 * abandoned and retried with backoff. If the obstacle lasts, it is reported, and the attempts publish what they can.
 * Confined to the control event loop.
 */
final class BackupScheduler {

    private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);

    /** An election or a restart causes fewer consecutive failures. */
    private static final int TRANSIENT_FAILURES = 3;

    /** Leaves transactions time to complete between two holds, whatever the interval. */
    private static final long PAUSE_MIN_MS = 200;

    private static final long BACKOFF_FIRST_MS = 500;
    private static final long HOLD_FIRST_MS = 1_000;
    private static final long HOLD_MAX_MS = 4_000;
    private static final long UPLOAD_WAIT_MIN_MS = 10_000;

    /** Exceeds the default {@code transaction.max.timeout.ms}: uploads stop at an open transaction. */
    private static final long UPLOAD_WAIT_MAX_MS = TimeUnit.MINUTES.toMillis(16);

    private final TierServices services;
    private final BackupSources sources;
    private final BackupIndexBuilder indexes;

    private @Nullable BackupRun run;
    private Shard.@Nullable Timer timer;
    private boolean active;
    private int failures;

    /** The interval for which the timer is set. */
    private long intervalMs;

    /** @param secret {@code remote.log.backup.secret}; blank if there is none */
    BackupScheduler(TierServices services, BackupSources sources, String secret) {
        this.services = services;
        this.sources = sources;
        this.indexes = new BackupIndexBuilder(services.configs(), secret, services.random());
    }

    void onMetadata(ClusterImage image, ImageDelta delta) {
        if (!services.settings().backupsEnabled() || !services.isHousekeeper(image)) {
            stop();
            return;
        }
        reportHeld(image.tiering().backup());
        if (run != null) {
            run.onMetadata(image, delta);
        } else if (!active || intervalMs != services.settings().backupIntervalMs()) {
            active = true;
            schedule(untilDueMs(image.tiering()));
        }
    }

    private void reportHeld(@Nullable BackupPin pin) {
        if (pin == null || pin.held().isEmpty()) {
            services.problems().resolve(TieringProblem.Kind.BACKUP_HELD);
        } else {
            services.problems().report(TieringProblem.Kind.BACKUP_HELD, "the backups " + pin.held());
        }
    }

    private long untilDueMs(TieringImage tiering) {
        @Nullable BackupPin last = tiering.backup();
        if (last == null || tiering.backupAttempt().getPhase() != BackupPhase.ENDED) {
            return 0;
        }
        long interval = services.settings().backupIntervalMs();
        return interval - Math.clamp(services.control().wallClockMs() - last.timeMs(), 0, interval);
    }

    private void schedule(long delayMs) {
        if (timer != null) {
            timer.cancel();
        }
        intervalMs = services.settings().backupIntervalMs();
        // A longer delay could overflow the event loop's clock.
        long boundedMs = Math.clamp(delayMs, PAUSE_MIN_MS, TimeUnit.DAYS.toMillis(365));
        timer = services.control().schedule(this::begin, TimeUnit.MILLISECONDS.toNanos(boundedMs));
    }

    private void begin() {
        timer = null;
        var limits = new BackupRun.Limits(
                (int) doubled(HOLD_FIRST_MS, failures, HOLD_MAX_MS),
                Math.max(intervalMs, doubled(UPLOAD_WAIT_MIN_MS, failures - TRANSIENT_FAILURES, UPLOAD_WAIT_MAX_MS)),
                failures >= TRANSIENT_FAILURES);
        BackupRun begun = new BackupRun(services, sources, indexes, limits, this::onEnd);
        run = begun;
        begun.start();
    }

    private static long doubled(long first, int times, long max) {
        return Math.min(first << Math.clamp(times, 0, 30), max);
    }

    /** @param problem empty if the backup has everything */
    private void onEnd(String problem) {
        boolean published = Objects.requireNonNull(run).isPublished();
        run = null;
        long interval = services.settings().backupIntervalMs();
        if (problem.isEmpty()) {
            failures = 0;
            services.problems().resolve(TieringProblem.Kind.BACKUP_FAILED);
            schedule(interval);
            return;
        }
        LOG.debug("A backup failed: {}", problem);
        if (++failures > TRANSIENT_FAILURES || published) {
            services.problems().report(TieringProblem.Kind.BACKUP_FAILED, problem);
        }
        schedule(doubled(BACKOFF_FIRST_MS, failures - 1, interval));
    }

    void stop() {
        if (!active) {
            return;
        }
        active = false;
        reportHeld(null);
        failures = 0;
        services.problems().resolve(TieringProblem.Kind.BACKUP_FAILED);
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        if (run != null) {
            run.cancel();
            run = null;
        }
    }
}
