package io.odradek.tools.balance;

import io.odradek.tools.balance.plan.Plan;
import io.odradek.tools.balance.plan.Planner;
import io.odradek.tools.balance.run.Progress;
import io.odradek.tools.balance.run.Run;
import io.odradek.tools.balance.run.Time;
import io.odradek.tools.cli.AdminConnection;
import io.odradek.tools.cli.Failure;
import io.odradek.tools.cli.Interrupts;
import io.odradek.tools.cli.Launcher;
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

/** {@code kafka-balance.sh}. */
@Command(
        name = "kafka-balance.sh",
        sortOptions = false,
        description =
                "Evens out sizes, write rates and leaders over the brokers, and drains cordoned log directories. Without an action it shows the plan and changes nothing.")
public final class BalanceCommand extends Tool {
    private static final long PROGRESS_EVERY_MS = 5_000;
    private static final int STOP_SECONDS = 25;

    @Mixin
    private AdminConnection cluster = new AdminConnection();

    @Option(names = "--execute", description = "Make a plan and carry it out.")
    private boolean execute;

    @Option(names = "--status", description = "Show how far the latest run has come.")
    private boolean status;

    @Option(names = "--stop", description = "Stop the run, wherever it was started, and remove its throttles.")
    private boolean stop;

    @Option(names = "--resume", description = "Go on with a run that was stopped or killed.")
    private boolean resume;

    @Option(names = "--rollback", description = "Take back the moves of the latest run.")
    private boolean rollback;

    @Option(
            names = "--continuous",
            description = "Keep running, and balance whenever the cluster is healthy and uneven.")
    private boolean continuous;

    @Option(
            names = "--throttle",
            paramLabel = "<bytes/s>",
            description = "What a broker may send, and receive, for the moves. Default: 10MiB, or what the run had.")
    private String throttle = Goals.THROTTLE;

    @Option(
            names = "--tolerance",
            paramLabel = "<percent>",
            description = "How far from the mean a broker may be. Default: 10.")
    private String tolerance = Goals.TOLERANCE;

    @Option(names = "--topic", paramLabel = "<regex>", description = "Move only these topics; all still count.")
    private @Nullable String topic;

    @Option(
            names = "--max-moves",
            paramLabel = "<count>",
            description = "The most moves in one plan. Default and limit: 5000.")
    private int movesMax = Planner.MOVES_MAX;

    @Option(
            names = "--concurrency",
            paramLabel = "<count>",
            description = "Partitions that a broker sends, or receives, at once. Default: 5.")
    private int width = Goals.WIDTH;

    @Option(
            names = "--sample-seconds",
            paramLabel = "<seconds>",
            description = "How long write rates are measured; 0 leaves them out. Default: 10.")
    private int sampleSeconds = 10;

    @Option(
            names = "--interval-seconds",
            paramLabel = "<seconds>",
            description = "The pause between rounds of --continuous. Default: 300.")
    private int intervalSeconds = 300;

    @Option(names = "--json", description = "Print one JSON object a line.")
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
        Goals goals = goals();
        Properties client = cluster.properties();
        var report = new Report(out()::println, json, PROGRESS_EVERY_MS);
        if (ownsProcess) {
            Interrupts.stopInOrder(Thread.currentThread()::interrupt, finished, STOP_SECONDS);
        }
        try {
            if (continuous) {
                repeat(new ContinuousBalance(client, goals, report), report);
            } else {
                once(client, goals, report);
            }
            return 0;
        } catch (InterruptException _) {
            err().println("Interrupted: --status tells where things stand, --resume goes on, --rollback goes back.");
            return 1;
        } finally {
            finished.countDown();
        }
    }

    private Goals goals() {
        require(
                Stream.of(execute, status, stop, resume, rollback, continuous)
                                .filter(given -> given)
                                .count()
                        <= 1,
                "Give at most one of --execute, --status, --stop, --resume, --rollback and --continuous.");
        for (String option : List.of("topic", "tolerance", "max-moves", "sample-seconds")) {
            require(
                    !isGiven(option) || !(status || stop || resume || rollback),
                    "--%s shapes a new plan, but this action concerns the whole of the latest run: leave it out."
                            .formatted(option));
        }
        require(continuous || !isGiven("interval-seconds"), "--interval-seconds needs --continuous.");
        require(
                !continuous || !isGiven("sample-seconds"),
                "--continuous measures from round to round: leave --sample-seconds out.");
        require(
                movesMax >= 1 && movesMax <= Planner.MOVES_MAX,
                "--max-moves must be from 1 to " + Planner.MOVES_MAX + ".");
        require(width >= 1, "--concurrency must be 1 or more.");
        require(sampleSeconds >= 0, "--sample-seconds must be 0 or more.");
        require(intervalSeconds >= 1, "--interval-seconds must be 1 or more.");
        return new Goals(
                Amounts.percent("--tolerance", tolerance),
                Amounts.rate("--throttle", throttle),
                movesMax,
                width,
                new TopicPattern(topic, false));
    }

    private void repeat(ContinuousBalance balance, Report report) {
        report.say("Looking every %s; moves begin when two looks in a row find the cluster uneven."
                .formatted(Amounts.time(intervalSeconds)));
        // A wrong address or a missing right ends the command here; what fails later is tried again.
        balance.round();
        while (true) {
            Time.REAL.sleep(intervalSeconds * 1000L);
            balance.run();
        }
    }

    private void once(Properties client, Goals goals, Report report) {
        OptionalLong otherRate = isGiven("throttle") ? OptionalLong.of(goals.bytesPerSecond()) : OptionalLong.empty();
        try (var connection = new Connection(client, report, width)) {
            if (status) {
                status(connection, report);
            } else if (stop) {
                connection.balancer.stop();
            } else if (resume) {
                connection.balancer.resume(otherRate);
            } else if (rollback) {
                connection.balancer.rollBack(otherRate);
            } else {
                propose(connection, goals, report);
            }
        }
    }

    private void propose(Connection connection, Goals goals, Report report) {
        if (execute) {
            connection.balancer.recover();
        }
        Survey survey = Survey.take(connection.admin);
        if (topic != null
                && survey.placements().keySet().stream()
                        .noneMatch(p -> goals.topics().matches(p.topic()))) {
            throw new Failure(
                    "No topic matches --topic '%s': kafka-topics.sh --list shows which there are.".formatted(topic));
        }
        var rates = new WriteRates();
        if (sampleSeconds > 0) {
            err().println("Measuring write rates for " + Amounts.time(sampleSeconds) + ".");
            rates.sample(connection.admin, survey);
            Time.REAL.sleep(sampleSeconds * 1000L);
            survey = Survey.take(connection.admin);
            rates.sample(connection.admin, survey);
        }
        Plan plan = survey.plan(rates, goals, _ -> false);
        report.plan(plan, goals, survey.troubles());
        if (!plan.isEmpty() && execute) {
            connection.balancer.execute(Run.of(plan, goals.bytesPerSecond(), false));
        } else if (!plan.isEmpty() && !json) {
            report.say("Nothing was changed: add --execute to move them.");
        }
    }

    private static void status(Connection connection, Report report) {
        boolean driven = connection.journal.isDriven();
        Run run = connection.journal.run().orElse(null);
        if (run == null) {
            report.status("none", false, new Progress(0, 0, 0, 0, 0), "This cluster has not been balanced yet.");
            return;
        }
        String state = switch (run.state()) {
            case RUNNING -> driven ? "running" : "abandoned";
            case STOPPED -> "stopped";
            case DONE -> "done";
        };
        String next = switch (run.state()) {
            case RUNNING ->
                driven ? "" : " Its balancer is gone: --resume goes on, --rollback goes back, --stop only cleans up.";
            case STOPPED -> " --resume goes on, --rollback goes back.";
            case DONE -> run.pausesContinuous() ? " Continuous balancing pauses until --resume." : "";
        };
        Progress progress = connection.balancer.progress(run);
        report.status(
                state,
                run.backwards(),
                progress,
                "The latest %s is %s: %s.%s"
                        .formatted(run.backwards() ? "rollback" : "run", state, Report.text(progress), next));
    }
}
