package io.odradek.iceberg.runtime;

import io.odradek.iceberg.catalog.TableSpec;
import io.odradek.iceberg.commit.TableStoppedException;
import io.odradek.wire.api.TableAction;
import io.odradek.wire.api.TableState;
import io.odradek.wire.message.AlterTableRequest;
import java.util.Optional;
import java.util.SortedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether one worker can write a table, and what the cluster should be told about that. Confined to the worker's thread. */
final class TableHealth {
    private static final Logger LOG = LoggerFactory.getLogger(TableHealth.class);

    private final String table;
    private String problem = "";
    private String warning = "";
    private boolean isStopped;

    /** Whether the table was complete or was committed since the last failure, so that another's report is outdated. */
    private boolean isProven;

    TableHealth(String table) {
        this.table = table;
    }

    void onFailure(Throwable failure) {
        String text = Jobs.describe(failure);
        isStopped = failure instanceof TableStoppedException;
        isProven = false;
        if (!text.equals(problem)) {
            LOG.error(isStopped ? "Stopped table {}: {}" : "Failed to write table {}; retrying: {}", table, text);
            LOG.debug("The failure of table {}", table, failure);
        }
        problem = text;
    }

    void onProgress() {
        if (!problem.isEmpty()) {
            LOG.info("Table {} is written again", table);
        }
        problem = "";
        isStopped = false;
        isProven = true;
    }

    void setWarning(Optional<String> reason) {
        String text = reason.map("Records are written, but "::concat).orElse("");
        if (!text.isEmpty() && !text.equals(warning)) {
            LOG.warn("Table {}: {}", table, text);
        }
        warning = text;
    }

    /** Whether writing has failed or stopped, and not succeeded since. */
    boolean isFailing() {
        return !problem.isEmpty();
    }

    boolean isStopped() {
        return isStopped;
    }

    boolean hasProblem() {
        return !problem.isEmpty() || !warning.isEmpty();
    }

    /** The request that brings the cluster's record up to date, if this worker is the one to send it. */
    Optional<AlterTableRequest> report(TableSpec described, SortedSet<Integer> partitions) {
        String own = problem.isEmpty() ? warning : problem;
        String recorded = described.described().problem();
        boolean isReporter =
                !recorded.isEmpty() && partitions.contains(described.described().problemPartition());
        boolean differs = own.isEmpty()
                ? isReporter && isProven
                : recorded.isEmpty()
                        || (isReporter && !own.equals(recorded))
                        || (isStopped && !described.is(TableState.STOPPED));
        if (!differs || !described.isRegistered()) {
            return Optional.empty();
        }
        return Optional.of(described
                .request(TableAction.REPORT)
                .problem(own)
                .stopped(isStopped)
                .partition(isReporter ? described.described().problemPartition() : partitions.first())
                .build());
    }
}
