package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.DeletedTopics;
import io.odradek.controller.image.ImageDelta;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.SetAsideCopies;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Erases what purged topics leave in one log directory beside their replicas: journal entries, stray
 * directories and quarantined records. Confined to the control event loop.
 */
final class PurgedTopicEraser {
    private static final Logger LOG = LoggerFactory.getLogger(PurgedTopicEraser.class);

    /** Lets the topics' logs close first, and a series of purges share one round. */
    private static final long DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Disk disk;
    private final LogDirectories directories;
    private final LogDirectory directory;
    private final Shard control;
    private final LogDirThreads io;
    private ClusterImage image = ClusterImage.EMPTY;
    private boolean journalDue;
    private boolean copiesDue;
    private boolean erasingJournal;
    private boolean running;
    private boolean warned;
    private boolean stopped;

    PurgedTopicEraser(Disk disk, LogDirectories directories, LogDirectory directory, Shard control, LogDirThreads io) {
        this.disk = disk;
        this.directories = directories;
        this.directory = directory;
        this.control = control;
        this.io = io;
    }

    /** @param incremental false for the first image after startup, when the journal has no entries of this process */
    void onMetadata(ImageDelta delta, boolean incremental) {
        image = delta.after();
        boolean purged = delta.deletedTopics().stream().anyMatch(id -> DeletedTopics.isPurged(image, id));
        copiesDue |= purged;
        journalDue |= incremental && purged;
        scheduleRound();
    }

    /** Recovery may have quarantined records after the last round. */
    void onRecovered() {
        copiesDue |= !image.deletedTopics().purgedMs().isEmpty();
        scheduleRound();
    }

    void stop() {
        stopped = true;
    }

    private void scheduleRound() {
        if (!running && (journalDue || copiesDue || erasingJournal)) {
            running = true;
            Shard.Timer _ = control.schedule(this::round, journalDue || copiesDue ? DELAY_NANOS : POLL_NANOS);
        }
    }

    private void round() {
        if (stopped || !directory.isOnline()) {
            return;
        }
        erasingJournal = erasingJournal && !directory.journal().continueErasure();
        // Each request ends a part of the journal, so one that is held up is not repeated.
        if (journalDue && !erasingJournal) {
            journalDue = false;
            directory.journal().requestErasure();
            erasingJournal = !directory.journal().continueErasure();
        }
        if (copiesDue) {
            copiesDue = false;
            ClusterImage known = image;
            io.deletions(directory.path()).execute(() -> eraseCopies(known));
        } else {
            endRound();
        }
    }

    /** Runs on an I/O thread. */
    private void eraseCopies(ClusterImage known) {
        try {
            SetAsideCopies.erase(disk, directory.path(), DeletedTopics.purged(known));
            control.execute(() -> {
                warned = false;
                endRound();
            });
        } catch (IOException e) {
            directories.check(directory, e);
            control.execute(() -> {
                if (!warned) {
                    LOG.warn(
                            "Failed to erase the copies of purged topics in {}; retrying: {}",
                            directory,
                            LogException.reason(e));
                }
                warned = true;
                copiesDue = true;
                endRound();
            });
        }
    }

    private void endRound() {
        running = false;
        scheduleRound();
    }
}
