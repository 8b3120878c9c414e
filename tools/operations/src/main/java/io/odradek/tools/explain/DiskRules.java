package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.state.LogDirView;
import io.odradek.tools.state.PartitionView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Diagnoses log directories that are full or have failed. Pure. */
record DiskRules(ClusterFacts facts, SuggestedCommands commands) {

    /**
     * @param clusterWide whether to include directories that hold none of the partitions in question
     */
    List<Finding> findings(boolean clusterWide) {
        List<Finding> findings = new ArrayList<>();
        for (BrokerFacts broker : facts.brokers()) {
            for (LogDirView directory : facts.after().directoriesOf(broker.id())) {
                if (!directory.failed() && !directory.isFull() && !directory.isNearlyFull()) {
                    continue;
                }
                List<PartitionView> affected = facts.where(one -> directory.failed()
                        ? one.replicas().contains(broker.id())
                                && facts.after()
                                        .directoryOf(broker.id(), one.id())
                                        .isEmpty()
                        : directory.sizes().containsKey(one.id()));
                if (clusterWide || !affected.isEmpty()) {
                    findings.add(
                            directory.failed()
                                    ? failed(broker.id(), directory, affected)
                                    : full(broker.id(), directory, affected));
                }
            }
        }
        return findings;
    }

    /** Whether a full or failed disk explains why this replica lags. */
    boolean explains(int broker, PartitionView partition) {
        return facts.after()
                .directoryOf(broker, partition.id())
                .map(LogDirView::isFull)
                .orElseGet(() -> facts.after().directoriesOf(broker).stream().anyMatch(LogDirView::failed));
    }

    private Finding failed(int broker, LogDirView directory, List<PartitionView> affected) {
        return Finding.problem(
                "directory-failed",
                "The log directory %s of broker %d has failed, and stays offline until the broker restarts.%s"
                        .formatted(
                                directory.path(),
                                broker,
                                affected.isEmpty()
                                        ? ""
                                        : " The broker has no working replica of " + FindingFormat.partitions(affected)
                                                + "."),
                ("Check or replace that disk (server.log has the error), then restart broker %d once this"
                                + " command reports that it is safe:")
                        .formatted(broker),
                commands.explain("--stop ?", broker));
    }

    private Finding full(int broker, LogDirView directory, List<PartitionView> affected) {
        String text = "The disk of %s on broker %d is %s, with %s left.%s Replicas take %s of it."
                .formatted(
                        directory.path(),
                        broker,
                        directory.isFull() ? "full" : "nearly full",
                        FindingFormat.bytes(directory.usableBytes()),
                        directory.isFull() && !affected.isEmpty()
                                ? " Appends to " + FindingFormat.partitions(affected)
                                        + " fail there with KAFKA_STORAGE_ERROR until space is freed."
                                : "",
                        FindingFormat.bytes(directory.sizes().values().stream()
                                .mapToLong(Long::longValue)
                                .sum()));
        String advice = "Enlarge the disk, remove other files from it, or move replicas away; no restart is needed.";
        List<TopicPartition> tiered = directory.sizes().keySet().stream()
                .filter(one -> facts.tiering().isTiered(one.topic()))
                .toList();
        if (!tiered.isEmpty()) {
            Optional<String> obstacle = new UploadRules(facts, commands).obstacle(Set.copyOf(tiered));
            text += " Tiered topics take %s%s."
                    .formatted(
                            FindingFormat.bytes(tiered.stream()
                                    .mapToLong(one -> directory.sizes().getOrDefault(one, 0L))
                                    .sum()),
                            obstacle.map(why -> ", which local retention cannot free: " + why)
                                    .orElse(""));
            advice += obstacle.isPresent()
                    ? " Once tiering works again, the disk is freed without any loss."
                    : " A lower local.retention.bytes or local.retention.ms frees the disk without any loss.";
        }
        return directory.isFull()
                ? Finding.problem("disk-full", text, advice)
                        .with(DestructiveAdvice.lowerRetention(directory, facts.tiering(), commands))
                : Finding.warning("disk-nearly-full", text, advice);
    }
}
