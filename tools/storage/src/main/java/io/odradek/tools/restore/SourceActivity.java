package io.odradek.tools.restore;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.control.backup.BackupIndex;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds out from the bucket whether a cluster still runs. A recent backup proves nothing, because a cluster that has just
 * died has one too. But even an idle cluster begins a backup once per interval, so it is watched until that is overdue.
 * Blocks.
 */
record SourceActivity(BackupCatalog catalog, String root) {

    private static final long DEFAULT_INTERVAL_MS = 600_000;

    /** The interval counts from the end of a backup, whose uploads are given up to this long. */
    private static final long UPLOADS_MAX_MS = 60_000;

    /** For clock skew, and the phases of a backup that precede its first object. */
    private static final long MARGIN_MS = 5_000;

    private static final long PAUSE_FIRST_MS = 250;
    private static final long PAUSE_MAX_MS = 15_000;

    /** Bounds the requests. The backups are listed first, so uploads only make the verdict come sooner. */
    private static final int WATCHED_KEYS_MAX = 10_000;

    /**
     * How long the cluster must still be silent to count as dead; zero if it has been given up, or a backup is overdue.
     *
     * @param configured the new cluster's backup interval, which stands in if the backup does not state the source's
     */
    Duration silenceNeeded(String configured, long nowMs) {
        return silenceNeeded(catalog.newest(root), configured, nowMs);
    }

    /** For a caller that has read the cluster's newest backup already. */
    Duration silenceNeeded(BackupIndex newest, String configured, long nowMs) {
        if (!catalog.hasMarker(root)) {
            return Duration.ZERO;
        }
        long fallbackMs = configured.matches("[1-9]\\d{0,14}") ? Long.parseLong(configured) : DEFAULT_INTERVAL_MS;
        Duration interval = Duration.ofMillis(newest.getIntervalMs() > 0 ? newest.getIntervalMs() : fallbackMs);
        Duration left = interval.plusMillis(Math.min(interval.toMillis(), UPLOADS_MAX_MS) + MARGIN_MS)
                .minusMillis(Math.max(0, nowMs - newest.getTimeMs()));
        return left.isPositive() ? left : Duration.ZERO;
    }

    /** Returns after {@code duration}, or once another node has taken the cluster over. Fails if the cluster writes. */
    void requireSilence(Duration duration, PrintWriter out) {
        if (duration.isZero()) {
            return;
        }
        out.printf(
                "Watching %s for %d s, until its next backup is overdue. If you are sure that all its brokers are stopped, --force skips this.%n",
                BackupCatalog.name(root), duration.toSeconds() + 1);
        out.flush();
        NavigableSet<String> known = keys();
        long startNanos = System.nanoTime();
        Duration left = duration;
        for (long pauseMs = PAUSE_FIRST_MS; left.isPositive(); pauseMs = Math.min(2 * pauseMs, PAUSE_MAX_MS)) {
            sleep(left.compareTo(Duration.ofMillis(pauseMs)) < 0 ? left : Duration.ofMillis(pauseMs));
            left = duration.minusNanos(System.nanoTime() - startNanos);
            NavigableSet<String> current = keys();
            if (!catalog.hasMarker(root)) {
                return;
            }
            // A deletion shifts old keys into a listing that is cut off.
            Optional<String> written = (known.size() < WATCHED_KEYS_MAX ? current : current.headSet(known.last()))
                    .stream().filter(key -> !known.contains(key)).findFirst();
            if (written.isPresent()) {
                throw new CommandException(
                        "%s is still running: it has just written %s. Nothing was changed. Stop all its brokers and run this again, or clone it with --copy instead of --take-over. With --force it is taken over regardless, and loses its tiered records."
                                .formatted(BackupCatalog.name(root), written.get()));
            }
        }
    }

    private NavigableSet<String> keys() {
        NavigableSet<String> keys = new TreeSet<>();
        ObjectStore.Page page;
        do {
            page = catalog.store().list(root, keys.isEmpty() ? "" : keys.last()).join();
            page.entries().forEach(entry -> keys.add(entry.key()));
        } while (page.truncated() && keys.size() < WATCHED_KEYS_MAX);
        return keys;
    }

    private static void sleep(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException("The restore was interrupted; nothing was changed.", e);
        }
    }
}
