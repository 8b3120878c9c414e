package io.odradek.tools.mirror.manage;

import com.google.re2j.Pattern;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsResponse.Finding;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedMirror;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTopic;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Accompanies a switch or a failover, which continues in the cluster whatever becomes of the command.
 *
 * @param progress receives what the stop waits for
 */
record TopicStop(
        MirrorsClient client, AlterMirrorsRequest request, Pattern pattern, long timeoutMs, MirrorText progress) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Clients may be about to stop, so the switch waits for them. The other obstacles stay until someone acts. */
    void refuseIfLeftBehind() {
        List<Finding> findings;
        try {
            findings = client.check(
                    request.toBuilder().action(MirrorAction.CHECK.name()).build());
        } catch (CommandException _) {
            // The switch repeats the check until it succeeds, and says why it fails.
            return;
        }
        var text = new CheckText(progress);
        findings.stream().filter(finding -> !finding.blocks()).forEach(text::finding);
        List<Finding> lasting = findings.stream()
                .filter(finding -> finding.blocks() && !finding.mayEnd())
                .toList();
        if (!lasting.isEmpty()) {
            lasting.forEach(text::finding);
            throw new CommandException(
                    CheckText.hasObstacle(lasting)
                            ? "Nothing was switched."
                            : "Nothing was switched. Correct that, or leave it behind with --accept %s."
                                    .formatted(CheckText.kinds(lasting)));
        }
    }

    /** Shows what the stop waits for whenever that changes, and returns the stopped topics. */
    List<DescribedTopic> await(Set<String> names) throws InterruptedException {
        long startNanos = System.nanoTime();
        List<String> shown = List.of();
        Set<String> stopping = new TreeSet<>();
        while (true) {
            List<String> obstacles;
            try {
                DescribedMirror found = client.describe(request.mirror(), true).getFirst();
                // A topic that is created at the source meanwhile joins the switch.
                List<DescribedTopic> chosen = found.topics().stream()
                        .filter(topic -> names.contains(topic.name())
                                || (pattern.matches(topic.name())
                                        && (isStopping(topic) || MirrorText.isStopped(topic))))
                        .toList();
                if (chosen.stream().allMatch(MirrorText::isStopped)) {
                    return chosen;
                }
                chosen.forEach(topic -> requireNotCancelled(topic, stopping));
                obstacles = MirrorText.obstacles(found, chosen);
            } catch (RetriableException e) {
                obstacles = List.of(String.valueOf(e.getMessage()));
            }
            obstacles.stream().filter(Predicate.not(shown::contains)).forEach(progress::line);
            shown = obstacles;
            if (Duration.ofNanos(System.nanoTime() - startNanos).toMillis() >= timeoutMs) {
                throw timedOut();
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private static boolean isStopping(DescribedTopic topic) {
        return topic.state().equals(MirrorState.STOPPING.name());
    }

    private static void requireNotCancelled(DescribedTopic topic, Set<String> stopping) {
        if (isStopping(topic)) {
            stopping.add(topic.name());
        } else if (!MirrorText.isStopped(topic) && stopping.contains(topic.name())) {
            throw new CommandException(
                    "The switch was cancelled: topic %s is %s.".formatted(topic.name(), topic.state()));
        }
    }

    private CommandException timedOut() {
        return new CommandException(
                "Not all topics have stopped after %d ms. %s"
                        .formatted(
                                timeoutMs,
                                request.force()
                                        ? "The failover continues; --describe shows its progress and its report."
                                        : "The switch keeps waiting, and makes them writable when it can; --resume cancels it. With --move-clients or --accept clients, it does not wait for clients."));
    }
}
