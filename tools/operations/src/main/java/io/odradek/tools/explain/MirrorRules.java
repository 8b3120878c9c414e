package io.odradek.tools.explain;

import io.odradek.wire.api.MirrorState;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedMirror;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedPartition;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTopic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Diagnoses the mirrors that copy topics into this cluster, and the topics that have moved out of it. Pure. */
record MirrorRules(DescribeMirrorsResponse described, SuggestedCommands commands) {
    private static final long BEHIND_MS = 60_000;

    private record Copy(String topic, DescribedPartition partition) {
        boolean is(MirrorState state) {
            return partition.state().equals(state.name());
        }

        @Override
        public String toString() {
            return topic + "-" + partition.partition();
        }
    }

    /** A mirror's findings come last, because any other may be their cause. */
    List<Finding> addToCluster(List<Finding> findings) {
        return Stream.concat(
                        findings.stream(),
                        described.mirrors().stream().flatMap(mirror -> of(mirror, copies(mirror)).stream()))
                .toList();
    }

    List<Finding> addToTopic(List<Finding> findings, String topic, Predicate<Integer> partitions) {
        List<Finding> all = new ArrayList<>(findings);
        for (DescribedMirror mirror : described.mirrors()) {
            List<Copy> copies = filter(
                    copies(mirror), copy -> copy.topic.equals(topic) && partitions.test(copy.partition.partition()));
            if (!copies.isEmpty()) {
                all.addAll(of(mirror, copies));
                all.add(Finding.ok(
                        "mirror-read-only",
                        "Topic %s refuses writes until mirror %s is stopped for it.".formatted(topic, mirror.name()),
                        command(mirror, "--describe")));
            }
        }
        described.fencedTopics().stream()
                .filter(fenced -> fenced.name().equals(topic))
                .forEach(fenced -> all.add(Finding.ok(
                        "topic-fenced",
                        "Topic %s refuses writes and offset commits, because a mirror has moved it to cluster %s. If that cluster is lost, --reclaim takes it back."
                                .formatted(topic, fenced.owner()),
                        commands.of("cluster-mirrors", "--describe"))));
        return all;
    }

    private static List<Copy> copies(DescribedMirror mirror) {
        return mirror.topics().stream()
                .flatMap(MirrorRules::copies)
                .filter(copy -> !copy.is(MirrorState.STOPPED))
                .toList();
    }

    private static Stream<Copy> copies(DescribedTopic topic) {
        return topic.partitions().stream().map(partition -> new Copy(topic.name(), partition));
    }

    private static List<Copy> filter(List<Copy> copies, Predicate<Copy> wanted) {
        return copies.stream().filter(wanted).toList();
    }

    private List<Finding> of(DescribedMirror mirror, List<Copy> copies) {
        List<Finding> findings = new ArrayList<>();
        List<Copy> failed = filter(copies, copy -> copy.is(MirrorState.FAILED));
        if (!failed.isEmpty()) {
            findings.add(Finding.problem(
                    "mirror-failed",
                    "Mirror %s cannot copy %s.%s"
                            .formatted(mirror.name(), FindingFormat.partitions(failed), reason(failed.getFirst())),
                    "This lists the causes; docs/operate/mirror.md has the action for each:",
                    command(mirror, "--describe --failed")));
        }
        List<Copy> behind = filter(
                copies,
                copy -> !copy.is(MirrorState.FAILED)
                        && !copy.is(MirrorState.PAUSED)
                        && copy.partition.lagMs() > BEHIND_MS);
        behind.stream()
                .max(Comparator.comparingLong(copy -> copy.partition.lagMs()))
                .ifPresent(worst -> findings.add(Finding.warning(
                        "mirror-behind",
                        "Mirror %s is up to %s behind its source in %s, which a failover would lose.%s"
                                .formatted(
                                        mirror.name(),
                                        FindingFormat.time(worst.partition.lagMs()),
                                        FindingFormat.partitions(behind),
                                        reason(worst)),
                        "Check the link to the source, the source's quotas, and the mirror's throttle:",
                        command(mirror, "--describe"))));
        List<Copy> heldBack =
                filter(copies, copy -> copy.partition.recoveryMs() - Math.max(0, copy.partition.lagMs()) > BEHIND_MS);
        if (!heldBack.isEmpty()) {
            findings.add(Finding.warning(
                    "mirror-cut-behind",
                    "A failover of mirror %s would give up over a minute of copied records in %s, to keep transactions whole."
                            .formatted(mirror.name(), FindingFormat.partitions(heldBack)),
                    "Look for a topic that is behind or has failed, and shares transactions with them:",
                    command(mirror, "--describe")));
        }
        List<Copy> paused = filter(copies, copy -> copy.is(MirrorState.PAUSED));
        if (!paused.isEmpty()) {
            findings.add(Finding.warning(
                    "mirror-paused",
                    "Mirror %s is paused for %s.".formatted(mirror.name(), FindingFormat.partitions(paused)),
                    command(mirror, "--resume")));
        }
        mirror.problems()
                .forEach(problem -> findings.add(Finding.warning(
                        "mirror-incomplete",
                        "Mirror %s: %s".formatted(mirror.name(), FindingFormat.withFullStop(problem)),
                        command(mirror, "--describe"))));
        return findings;
    }

    private static String reason(Copy copy) {
        String message = copy.partition.message();
        return message.isEmpty() ? "" : " " + copy + ": " + FindingFormat.withFullStop(message);
    }

    private String command(DescribedMirror mirror, String arguments) {
        return commands.of("cluster-mirrors", "--mirror ? " + arguments, mirror.name());
    }
}
