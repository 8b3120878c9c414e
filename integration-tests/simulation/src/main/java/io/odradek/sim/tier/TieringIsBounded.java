package io.odradek.sim.tier;

import io.odradek.broker.app.BrokerCore;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.common.schemas.validation.Violation;
import io.odradek.log.batch.BatchFormat;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.SimStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Checks that a broker's cache and its requests in flight stay within their budgets, that it keeps the store's contract,
 * and that it does not retry a bug as if the store had failed.
 */
final class TieringIsBounded implements ClusterChecker {
    /** More than the concurrency of uploads, reads, sweeps and backups, including those of a previous process. */
    private static final int REQUESTS_IN_FLIGHT_MAX = 200;

    /** A download that exceeds the whole budget runs alone. */
    private static final long ONE_DOWNLOAD_BYTES = 20_000;

    /** A future turns any exception into a failed request. */
    private static final Pattern BUG = Pattern.compile("java\\.(lang|util|nio)\\.[\\w.]*(Exception|Error)");

    private final SimStore store;
    private long downloadBytesMax = ONE_DOWNLOAD_BYTES;

    /** By host, the largest budget so far; what is in use when a budget shrinks is released later. */
    private final Map<Integer, Long> cacheBudgets = new HashMap<>();

    TieringIsBounded(SimStore store) {
        this.store = store;
    }

    /** A block ends with a whole batch. Its download also reserves a position for each batch that would fit. */
    void expectBatchesOf(int bytes) {
        downloadBytesMax = ONE_DOWNLOAD_BYTES + bytes + (long) Integer.BYTES * (bytes / BatchFormat.RECORDS);
    }

    @Override
    public void poll(List<SimHost> hosts) {
        for (SimHost host : hosts) {
            BrokerCore broker = host.broker();
            TierServices tier = broker == null ? null : broker.tier();
            if (tier != null) {
                check(host.id(), tier);
            }
        }
        if (!store.bucket().violations().isEmpty()) {
            throw violation(
                    "a node broke the store's contract: " + store.bucket().violations());
        }
    }

    private void check(int host, TierServices tier) {
        if (store.pendingRequests(host) > REQUESTS_IN_FLIGHT_MAX) {
            throw violation("node %d has %d requests in flight".formatted(host, store.pendingRequests(host)));
        }
        long budget = cacheBudgets.merge(host, tier.settings().cacheBytes(), Math::max);
        if (tier.cache().usedBytes() > budget + downloadBytesMax) {
            throw violation("node %d caches %d bytes with a budget of %d"
                    .formatted(host, tier.cache().usedBytes(), budget));
        }
        for (TieringProblem problem : tier.problems().current()) {
            if (problem.message().contains("java.")
                    && BUG.matcher(problem.message()).find()) {
                throw violation("node %d reports %s".formatted(host, problem));
            }
        }
    }

    private static Violation violation(String what) {
        return new Violation(TieringIsBounded.class, what);
    }
}
