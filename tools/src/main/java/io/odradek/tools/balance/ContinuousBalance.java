package io.odradek.tools.balance;

import io.odradek.tools.balance.plan.Planner;
import io.odradek.tools.balance.run.Run;
import io.odradek.tools.balance.run.Time;
import io.odradek.tools.cli.Failure;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.TopicPattern;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.LoggerFactory;

/**
 * Balancing in rounds, for {@code --continuous} and for a node with {@code balance.continuous=true}. One round at a
 * time; {@link #close} may come from any thread. Between rounds it holds no connection and no thread.
 */
public final class ContinuousBalance implements Runnable, AutoCloseable {
    private static final String THROTTLE = "balance.throttle.bytes.per.second";
    private static final String TOLERANCE = "balance.tolerance.percent";
    private static final long LOG_EVERY_MS = 60_000;

    private final Map<?, ?> client;
    private final Goals goals;
    private final Report report;
    private final WriteRates rates = new WriteRates();
    private final Restraint restraint = new Restraint();
    private String lastReason = "";
    private volatile boolean closed;

    /**
     * @param client settings of Apache's clients for this cluster
     * @param options {@code balance.throttle.bytes.per.second} and {@code balance.tolerance.percent}
     */
    public ContinuousBalance(Map<String, String> client, Map<String, String> options) {
        this(
                Map.copyOf(client),
                new Goals(
                        Amounts.percent(TOLERANCE, options.getOrDefault(TOLERANCE, Goals.TOLERANCE)),
                        Amounts.rate(THROTTLE, options.getOrDefault(THROTTLE, Goals.THROTTLE)),
                        Planner.MOVES_MAX,
                        Goals.WIDTH,
                        new TopicPattern(null, false)),
                new Report(LoggerFactory.getLogger(ContinuousBalance.class)::info, false, LOG_EVERY_MS));
    }

    ContinuousBalance(Map<?, ?> client, Goals goals, Report report) {
        this.client = client;
        this.goals = goals;
        this.report = report;
    }

    /** One round, with all its moves. An interrupt ends it in order and stays set; a failure is logged. */
    @Override
    public synchronized void run() {
        try {
            round();
        } catch (InterruptException _) {
            Thread.currentThread().interrupt();
        } catch (Failure | KafkaException e) {
            LoggerFactory.getLogger(ContinuousBalance.class)
                    .warn("This round of balancing has failed, and the next tries again: {}", Launcher.sentence(e));
        }
    }

    void round() {
        if (closed) {
            return;
        }
        try (var connection = new Connection(client, report, goals.width())) {
            connection.balancer.recover();
            if (connection.journal.run().filter(Run::pausesContinuous).isPresent()) {
                waitFor("an operator's run was stopped or rolled back; kafka-balance.sh --resume ends the pause");
                return;
            }
            Survey survey = Survey.take(connection.admin);
            waitFor(String.join("; ", survey.troubles()));
            if (survey.troubles().isEmpty()) {
                rates.sample(connection.admin, survey);
            }
            restraint.decide(survey, rates, goals, Time.REAL.nowMs()).ifPresent(plan -> {
                report.plan(plan, goals, List.of());
                connection.balancer.execute(Run.of(plan, goals.bytesPerSecond(), true));
                restraint.moved(plan, Time.REAL.nowMs());
            });
        }
    }

    private void waitFor(String reason) {
        if (!reason.isEmpty() && !reason.equals(lastReason)) {
            report.say("Balancing waits: " + reason + ".");
        }
        lastReason = reason;
    }

    /** No further round begins. One under way is ended by interrupting its thread. */
    @Override
    public void close() {
        closed = true;
    }
}
