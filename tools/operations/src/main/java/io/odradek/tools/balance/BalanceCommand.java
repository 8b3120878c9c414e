package io.odradek.tools.balance;

import io.odradek.tools.balance.plan.BalancePlan;
import io.odradek.tools.balance.plan.BalancePlanner;
import io.odradek.tools.balance.run.BalanceProgress;
import io.odradek.tools.balance.run.BalanceRun;
import io.odradek.tools.balance.run.BalancerClock;
import io.odradek.tools.cli.AdminConnection;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.ShutdownHooks;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.cli.TopicPattern;
import java.util.List;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code kafka-balance.sh}: plans, executes, stops, resumes and rolls back partition reassignments that balance a
 * cluster.
 */
@Command(
        name = "kafka-balance.sh",
        sortOptions = false,
        description = "Balances disk usage, write rates and leaders across brokers, and drains cordoned log"
                + " directories. Without an action it prints the plan and changes nothing.")
public final class BalanceCommand extends Tool {
    private static final long PROGRESS_INTERVAL_MS = 5_000;
    private static final int STOP_SECONDS = 25;

    @Mixin
    private AdminConnection cluster = new AdminConnection();

    @Option(names = "--execute", description = "Compute a plan and execute it.")
    private boolean execute;

    @Option(names = "--status", description = "Show the progress of the latest run.")
    private boolean status;

    @Option(names = "--stop", description = "Stop the run, wherever it was started, and remove its throttles.")
    private boolean stop;

    @Option(names = "--resume", description = "Resume a run that was stopped or killed.")
    private boolean resume;

    @Option(names = "--rollback", description = "Revert the moves of the latest run.")
    private boolean rollback;

    @Option(
            names = "--continuous",
            description = "Keep running, and balance whenever the cluster is healthy and imbalanced.")
    private boolean continuous;

    @Option(
            names = "--throttle",
            paramLabel = "<bytes/s>",
            description = "The replication throttle per broker and direction. Default: 10MiB, or the rate of"
                    + " the resumed run.")
    private String throttle = BalanceOptions.THROTTLE;

    @Option(
            names = "--tolerance",
            paramLabel = "<percent>",
            description = "The allowed deviation of a broker from the mean. Default: 10.")
    private String tolerance = BalanceOptions.TOLERANCE;

    @Option(
            names = "--topic",
            paramLabel = "<regex>",
            description = "Move only these topics; all topics still count towards broker load.")
    private @Nullable String topic;

    @Option(
            names = "--max-moves",
            paramLabel = "<count>",
            description = "The maximum number of moves in one plan. Default and limit: 5000.")
    private int maxMoves = BalancePlanner.MAX_MOVES;

    @Option(
            names = "--concurrency",
            paramLabel = "<count>",
            description = "The number of partitions that a broker sends, or receives, concurrently. Default: 5.")
    private int concurrency = BalanceOptions.CONCURRENCY;

    @Option(
            names = "--sample-seconds",
            paramLabel = "<seconds>",
            description = "How long to measure write rates; 0 ignores write rates. Default: 10.")
    private int sampleSeconds = 10;

    @Option(
            names = "--interval-seconds",
            paramLabel = "<seconds>",
            description = "The interval between rounds of --continuous. Default: 300.")
    private int intervalSeconds = 300;

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean json;

    private final CountDownLatch finished = new CountDownLatch(1);
    private boolean ownsProcess;

    public static void main(String[] args) {
        var command = new BalanceCommand();
        command.ownsProcess = true;
        Launcher.runAndExit(command, args);
    }

    @Override
    public Integer call() {
        BalanceOptions balanceOptions = options();
        Properties client = cluster.properties();
        var reporter = new BalanceReporter(out()::println, json, PROGRESS_INTERVAL_MS);
        if (ownsProcess) {
            ShutdownHooks.stopGracefully(Thread.currentThread()::interrupt, finished, STOP_SECONDS);
        }
        try {
            if (continuous) {
                runContinuously(new ContinuousBalance(client, balanceOptions, reporter), reporter);
            } else {
                runOnce(client, balanceOptions, reporter);
            }
            return 0;
        } catch (InterruptException _) {
            err().println("Interrupted: --status shows the progress, --resume continues, --rollback reverts.");
            return 1;
        } finally {
            finished.countDown();
        }
    }

    private BalanceOptions options() {
        require(
                Stream.of(execute, status, stop, resume, rollback, continuous)
                                .filter(given -> given)
                                .count()
                        <= 1,
                "Give at most one of --execute, --status, --stop, --resume, --rollback and --continuous.");
        for (String option : List.of("topic", "tolerance", "max-moves", "sample-seconds")) {
            require(
                    !isGiven(option) || !(status || stop || resume || rollback),
                    ("--%s applies only to a new plan, but this action applies to the whole of the latest"
                                    + " run: omit it.")
                            .formatted(option));
        }
        require(continuous || !isGiven("interval-seconds"), "--interval-seconds needs --continuous.");
        require(
                !continuous || !isGiven("sample-seconds"),
                "--continuous measures write rates between rounds: omit --sample-seconds.");
        require(
                maxMoves >= 1 && maxMoves <= BalancePlanner.MAX_MOVES,
                "--max-moves must be from 1 to " + BalancePlanner.MAX_MOVES + ".");
        require(concurrency >= 1, "--concurrency must be 1 or more.");
        require(sampleSeconds >= 0, "--sample-seconds must be 0 or more.");
        require(intervalSeconds >= 1, "--interval-seconds must be 1 or more.");
        return new BalanceOptions(
                BalanceUnits.percent("--tolerance", tolerance),
                BalanceUnits.rate("--throttle", throttle),
                maxMoves,
                concurrency,
                new TopicPattern(topic, false));
    }

    private void runContinuously(ContinuousBalance balance, BalanceReporter reporter) {
        reporter.message("Checking every %s; moves start when two consecutive checks find the cluster imbalanced."
                .formatted(BalanceUnits.time(intervalSeconds)));
        // A wrong address or a missing permission ends the command here; later failures are retried.
        balance.round();
        while (true) {
            BalancerClock.SYSTEM.sleep(intervalSeconds * 1000L);
            balance.run();
        }
    }

    private void runOnce(Properties client, BalanceOptions balanceOptions, BalanceReporter reporter) {
        OptionalLong rateOverride =
                isGiven("throttle") ? OptionalLong.of(balanceOptions.bytesPerSecond()) : OptionalLong.empty();
        try (var clients = new BalancerClients(client, reporter, concurrency)) {
            if (status) {
                status(clients, reporter);
            } else if (stop) {
                clients.balancer.stop();
            } else if (resume) {
                clients.balancer.resume(rateOverride);
            } else if (rollback) {
                clients.balancer.rollBack(rateOverride);
            } else {
                propose(clients, balanceOptions, reporter);
            }
        }
    }

    private void propose(BalancerClients clients, BalanceOptions balanceOptions, BalanceReporter reporter) {
        if (execute) {
            clients.balancer.recover();
        }
        ClusterSnapshot snapshot = ClusterSnapshot.capture(clients.admin);
        if (topic != null
                && snapshot.placements().keySet().stream()
                        .noneMatch(p -> balanceOptions.topics().matches(p.topic()))) {
            throw new CommandException(
                    "No topic matches --topic '%s': kafka-topics.sh --list lists the topics.".formatted(topic));
        }
        var rates = new WriteRateEstimator();
        if (sampleSeconds > 0) {
            err().println("Measuring write rates for " + BalanceUnits.time(sampleSeconds) + ".");
            rates.sample(clients.admin, snapshot);
            BalancerClock.SYSTEM.sleep(sampleSeconds * 1000L);
            snapshot = ClusterSnapshot.capture(clients.admin);
            rates.sample(clients.admin, snapshot);
        }
        BalancePlan plan = snapshot.plan(rates, balanceOptions, _ -> false);
        reporter.plan(plan, balanceOptions, snapshot.healthIssues());
        if (!plan.isEmpty() && execute) {
            clients.balancer.execute(BalanceRun.of(plan, balanceOptions.bytesPerSecond(), false));
        } else if (!plan.isEmpty() && !json) {
            reporter.message("Nothing was changed: add --execute to move them.");
        }
    }

    private static void status(BalancerClients clients, BalanceReporter reporter) {
        boolean active = clients.journal.hasLiveHolder();
        BalanceRun run = clients.journal.run().orElse(null);
        if (run == null) {
            reporter.status(
                    "none", false, new BalanceProgress(0, 0, 0, 0, 0), "This cluster has not been balanced yet.");
            return;
        }
        String state = switch (run.state()) {
            case RUNNING -> active ? "running" : "abandoned";
            case STOPPED -> "stopped";
            case DONE -> "done";
        };
        String next = switch (run.state()) {
            case RUNNING ->
                active ? "" : " Its balancer has died: --resume continues, --rollback reverts, --stop only cleans up.";
            case STOPPED -> " --resume continues, --rollback reverts.";
            case DONE -> run.pausesContinuous() ? " Continuous balancing pauses until --resume." : "";
        };
        BalanceProgress progress = clients.balancer.progress(run);
        reporter.status(
                state,
                run.rollback(),
                progress,
                "The latest %s is %s: %s.%s"
                        .formatted(run.rollback() ? "rollback" : "run", state, BalanceReporter.text(progress), next));
    }
}
