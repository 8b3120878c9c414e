package io.odradek.broker.replica.store;

import io.odradek.log.shard.Shard;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically logs how many partitions have been opened and how many remain. Confined to the control event loop. */
final class LogOpenProgressLogger {
    private static final Logger LOG = LoggerFactory.getLogger(LogOpenProgressLogger.class);
    static final long PROGRESS_NANOS = 2_000_000_000;

    private final Shard control;
    private int opening;
    private int opened;
    private boolean scheduled;

    LogOpenProgressLogger(Shard control) {
        this.control = control;
    }

    void onStarted() {
        opening++;
        reportLater();
    }

    void onDone() {
        opening--;
        opened++;
    }

    private void reportLater() {
        if (!scheduled) {
            scheduled = true;
            control.schedule(this::report, PROGRESS_NANOS);
        }
    }

    private void report() {
        scheduled = false;
        if (opening > 0) {
            LOG.info("Opening partitions: {} done, {} to go.", opened, opening);
            reportLater();
        } else {
            LOG.info("Opened {} partitions.", opened);
            opened = 0;
        }
    }
}
