package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.ground.Ground;
import io.odradek.it.chaos.ground.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Breaks a cluster by a plan, round by round, until the time is up; leaves it mended. Confined to
 * one thread.
 */
public final class Nemesis implements AutoCloseable {
    private static final Map<String, String> PATIENT =
            Map.of("request.timeout.ms", "5000", "default.api.timeout.ms", "15000");

    private final Watcher watcher;
    private final Patients patients;
    private final Admin admin;
    private final FaultChoice choice;
    private final Consumer<String> say;
    private final List<FaultRecord> done = new ArrayList<>();
    private final List<String> deaths = new ArrayList<>();
    private final List<String> deathsOfFullDisks = new ArrayList<>();

    /**
     * @param partitions those that are moved around
     * @param say told of every fault as it begins and ends
     */
    public Nemesis(Ground ground, Watcher watcher, List<TopicPartition> partitions, Consumer<String> say) {
        this.watcher = watcher;
        this.patients = new Patients(ground, watcher);
        this.admin = Admin.create(ground.client(PATIENT));
        this.choice = new FaultChoice(patients, admin, partitions);
        this.say = say;
    }

    /** A fault under way. */
    private static final class Open {
        final Plan.Planned planned;

        @Nullable
        Fault fault;

        long beganNanos;
        long endedNanos;
        boolean unmended;
        String trouble = "";

        Open(Plan.Planned planned) {
            this.planned = planned;
        }
    }

    private record Step(long atMs, Open open, boolean begin) {}

    /**
     * Returns false, and breaks nothing more, once a cluster that is left in peace is not whole after {@code peace}: a
     * later fault could free what is stuck, and hide it.
     */
    public boolean run(Plan plan, Duration time, Duration peace) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        for (Plan.Round round : plan.rounds()) {
            if (System.nanoTime() >= end) {
                break;
            }
            if (!run(round, peace)) {
                return false;
            }
        }
        return true;
    }

    private boolean run(Plan.Round round, Duration peace) throws InterruptedException {
        boolean wholeBefore = watcher.wholeNow();
        long start = System.nanoTime();
        var steps = new ArrayList<Step>();
        for (Plan.Planned planned : round.faults()) {
            var open = new Open(planned);
            steps.add(new Step(planned.afterMs(), open, true));
            steps.add(new Step(planned.afterMs() + planned.holdMs(), open, false));
        }
        steps.sort(Comparator.comparingLong(Step::atMs));
        for (Step step : steps) {
            TimeUnit.NANOSECONDS.sleep(start + step.atMs * 1_000_000 - System.nanoTime());
            if (step.begin) {
                begin(step.open);
            } else {
                end(step.open);
            }
        }
        // What an administrator could not undo while something else was broken.
        steps.stream().filter(step -> step.begin && step.open.unmended).forEach(step -> end(step.open));
        revive(
                round,
                steps.stream()
                        .filter(Step::begin)
                        .map(s -> s.open.fault)
                        .filter(Objects::nonNull)
                        .toList());
        boolean whole = round.peaceful() && watcher.awaitWhole(peace);
        TimeUnit.MILLISECONDS.sleep(round.restMs());
        long over = System.nanoTime();
        List<Open> begun = steps.stream()
                .filter(Step::begin)
                .map(Step::open)
                .filter(this::happened)
                .toList();
        for (Open open : begun) {
            Fault fault = open.fault;
            done.add(new FaultRecord(
                    open.planned.kind(),
                    fault == null ? "nobody" : fault.target(),
                    open.beganNanos,
                    open.endedNanos,
                    over,
                    whole,
                    begun.size() == 1 && wholeBefore,
                    open.trouble));
        }
        return whole || !round.peaceful();
    }

    private boolean happened(Open open) {
        return open.fault != null;
    }

    private void begin(Open open) {
        Fault fault = choice.choose(open.planned).orElse(null);
        if (fault == null) {
            say.accept(open.planned.kind().title() + ": nobody fits");
            return;
        }
        open.fault = fault;
        open.beganNanos = System.nanoTime();
        say.accept("%s: %s, for %d ms".formatted(open.planned.kind().title(), fault.target(), open.planned.holdMs()));
        attempt(open, fault::begin);
    }

    private void end(Open open) {
        Fault fault = open.fault;
        if (fault != null) {
            open.unmended = !attempt(open, fault::end);
            open.endedNanos = System.nanoTime();
        }
    }

    private interface Attempt {
        void run() throws Exception;
    }

    /** An administrator may be refused in a broken cluster: that is noted and no failure. */
    private boolean attempt(Open open, Attempt attempt) {
        try {
            attempt.run();
            return true;
        } catch (Exception e) {
            open.trouble = String.valueOf(e.getCause() == null ? e : e.getCause());
            say.accept(open.planned.kind().title() + ": " + open.trouble);
            return false;
        }
    }

    /** Starts what died by itself. */
    private void revive(Plan.Round round, List<Fault> faults) {
        for (Machine machine : patients.diedAlone()) {
            boolean full = faults.stream()
                    .anyMatch(f -> f instanceof DiskFaults.IllDisk ill
                            && ill.how() == DiskFaults.Ill.FULL
                            && ill.machine().id() == machine.id());
            String death = "node %d ended by itself during %s"
                    .formatted(
                            machine.id(),
                            round.faults().stream().map(f -> f.kind().title()).toList());
            (full ? deathsOfFullDisks : deaths).add(death);
            say.accept(death);
            patients.start(machine);
        }
    }

    /** Counts the nodes that died since the last round as deaths, too. */
    public void countTheDead() {
        patients.diedAlone().forEach(m -> deaths.add("node %d was dead at the end".formatted(m.id())));
    }

    public List<FaultRecord> faults() {
        return done;
    }

    /** Nodes that ended while their own disk was full, in words. */
    public List<String> deathsOfFullDisks() {
        return deathsOfFullDisks;
    }

    /** Other nodes that ended though nobody killed them, in words. */
    public List<String> deaths() {
        return deaths;
    }

    @Override
    public void close() {
        admin.close(Duration.ofSeconds(1));
    }
}
