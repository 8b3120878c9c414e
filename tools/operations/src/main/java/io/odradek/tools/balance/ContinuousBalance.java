package io.odradek.tools.balance;

import io.odradek.tools.balance.plan.BalancePlanner;
import io.odradek.tools.balance.run.BalanceRun;
import io.odradek.tools.balance.run.BalancerClock;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.TopicPattern;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.LoggerFactory;

/**
 * Balances the cluster in rounds, for {@code --continuous} and for a node with {@code balance.continuous=true}. Rounds
 * run one at a time; {@link #close} may be called from any thread. Between rounds it holds no connection and no thread.
 */
public final class ContinuousBalance implements Runnable, AutoCloseable {
    private static final String THROTTLE = "balance.throttle.bytes.per.second";
    private static final String TOLERANCE = "balance.tolerance.percent";
    private static final long LOG_INTERVAL_MS = 60_000;

    private final Map<?, ?> client;
    private final BalanceOptions balanceOptions;
    private final BalanceReporter reporter;
    private final WriteRateEstimator rates = new WriteRateEstimator();
    private final BalanceHysteresis hysteresis = new BalanceHysteresis();
    private String lastReason = "";
    private volatile boolean closed;

    /**
     * @param client the Kafka client configuration for this cluster
     * @param options {@code balance.throttle.bytes.per.second} and {@code balance.tolerance.percent}
     */
    public ContinuousBalance(Map<String, String> client, Map<String, String> options) {
        this(
                Map.copyOf(client),
                new BalanceOptions(
                        BalanceUnits.percent(TOLERANCE, options.getOrDefault(TOLERANCE, BalanceOptions.TOLERANCE)),
                        BalanceUnits.rate(THROTTLE, options.getOrDefault(THROTTLE, BalanceOptions.THROTTLE)),
                        BalancePlanner.MAX_MOVES,
                        BalanceOptions.CONCURRENCY,
                        new TopicPattern(null, false)),
                new BalanceReporter(LoggerFactory.getLogger(ContinuousBalance.class)::info, false, LOG_INTERVAL_MS));
    }

    ContinuousBalance(Map<?, ?> client, BalanceOptions balanceOptions, BalanceReporter reporter) {
        this.client = client;
        this.balanceOptions = balanceOptions;
        this.reporter = reporter;
    }

    /** Runs one round, including its moves. An interrupt ends it cleanly and stays set; a failure is logged. */
    @Override
    public synchronized void run() {
        try {
            round();
        } catch (InterruptException _) {
            Thread.currentThread().interrupt();
        } catch (CommandException | KafkaException e) {
            LoggerFactory.getLogger(ContinuousBalance.class)
                    .warn("Balancing round failed; retrying in the next round: {}", Launcher.errorMessage(e));
        }
    }

    void round() {
        if (closed) {
            return;
        }
        try (var clients = new BalancerClients(client, reporter, balanceOptions.concurrency())) {
            clients.balancer.recover();
            if (clients.journal.run().filter(BalanceRun::pausesContinuous).isPresent()) {
                reportPause("an operator's run was stopped or rolled back; kafka-balance.sh --resume ends the pause");
                return;
            }
            ClusterSnapshot snapshot = ClusterSnapshot.capture(clients.admin);
            reportPause(String.join("; ", snapshot.healthIssues()));
            if (snapshot.healthIssues().isEmpty()) {
                rates.sample(clients.admin, snapshot);
            }
            hysteresis
                    .decide(snapshot, rates, balanceOptions, BalancerClock.SYSTEM.nowMs())
                    .ifPresent(plan -> {
                        reporter.plan(plan, balanceOptions, List.of());
                        clients.balancer.execute(BalanceRun.of(plan, balanceOptions.bytesPerSecond(), true));
                        hysteresis.recordMoves(plan, BalancerClock.SYSTEM.nowMs());
                    });
        }
    }

    private void reportPause(String reason) {
        if (!reason.isEmpty() && !reason.equals(lastReason)) {
            reporter.message("Balancing is paused: " + reason + ".");
        }
        lastReason = reason;
    }

    /** Prevents further rounds. To end a running round, interrupt its thread. */
    @Override
    public void close() {
        closed = true;
    }
}
