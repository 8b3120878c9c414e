package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.ProposedConfigChange;
import io.odradek.tools.explain.facts.TieredReplica;
import io.odradek.tools.explain.facts.TieringProblem;
import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.LogDirView;
import io.odradek.tools.state.PartitionView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Predicts what a config change would move between the local disks and the object store, or delete from the store. Pure. */
record TieringImpactRules(ClusterFacts facts, SuggestedCommands commands, ProposedConfigChange change) {
    private static final String ENABLE = "remote.storage.enable";
    private static final String DELETE = "remote.log.delete.on.disable";
    private static final String COPY_DISABLE = "remote.log.copy.disable";
    private static final long MAX_RECALL_RESERVE_BYTES = 10L << 30;

    List<Finding> findings() {
        return Stream.of(
                        ifAny(one -> !before(one, ENABLE) && after(one, ENABLE), this::switchedOn),
                        ifAny(one -> before(one, ENABLE) && !after(one, ENABLE) && !after(one, DELETE), this::recall),
                        ifAny(this::deletesRemoteLog, this::deletion),
                        ifAny(one -> after(one, ENABLE) && !before(one, DELETE) && after(one, DELETE), this::armed),
                        ifAny(
                                one -> after(one, ENABLE) && !before(one, COPY_DISABLE) && after(one, COPY_DISABLE),
                                this::uploadsStopped),
                        ifAny(this::lowersLocalRetention, this::freed),
                        ifAny(this::setsUnusedLocalRetention, this::notTiered))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Finding> ifAny(Predicate<PartitionView> test, Function<List<PartitionView>, Finding> finding) {
        return Optional.of(facts.where(one -> facts.topics().containsKey(one.topic()) && test.test(one)))
                .filter(affected -> !affected.isEmpty())
                .map(finding);
    }

    private boolean before(PartitionView partition, String key) {
        return facts.settings(partition).list(key).contains("true");
    }

    private boolean after(PartitionView partition, String key) {
        return change.applyTo(facts.settings(partition)).list(key).contains("true");
    }

    private Optional<TieredReplica> leader(PartitionView partition) {
        return facts.tiering().leader(partition.id());
    }

    private long localBytes(PartitionView partition) {
        return facts.after().size(partition.leader(), partition.id());
    }

    /** The size of the records that are only in the store. */
    private long remoteOnlyBytes(PartitionView partition) {
        return leader(partition)
                .filter(one -> one.localStart() > one.start())
                .map(one -> Math.max(0, one.totalBytes() - localBytes(partition)))
                .orElse(0L);
    }

    private static String bytes(List<PartitionView> partitions, ToLongFunction<PartitionView> each) {
        return FindingFormat.bytes(partitions.stream().mapToLong(each).sum());
    }

    private Finding switchedOn(List<PartitionView> affected) {
        return Finding.ok(
                "would-upload",
                "The leaders of %s would upload up to %s to the object store. Uploaded records then stay on the disks for the local retention, and in the store for retention.ms and retention.bytes. While a topic is tiered, no broker without the store or of an earlier release can join the cluster."
                        .formatted(FindingFormat.partitions(affected), bytes(affected, this::localBytes)));
    }

    private Finding recall(List<PartitionView> affected) {
        String text =
                "No record would be lost: every replica of %s would copy the remote records back, and grow by about %s. The objects are deleted afterwards."
                        .formatted(FindingFormat.partitions(affected), bytes(affected, this::remoteOnlyBytes));
        List<String> full = tooSmall(affected);
        return full.isEmpty()
                ? Finding.warning("would-recall", text, "Keep every replica's broker running until it completes.")
                : Finding.problem(
                        "would-fill-disk",
                        text + " That does not fit: " + FindingFormat.abbreviated(full) + ".",
                        "First add disk space, or move replicas to other brokers.");
    }

    /** A replica builds the whole log beside its present one, and leaves 10 % of the disk free. */
    private List<String> tooSmall(List<PartitionView> affected) {
        Map<TopicPartition, Long> needed = affected.stream()
                .filter(one -> remoteOnlyBytes(one) > 0)
                .collect(Collectors.toMap(PartitionView::id, facts::logBytes));
        List<String> full = new ArrayList<>();
        new TreeMap<>(facts.after().directories()).forEach((broker, directories) -> {
            for (LogDirView directory : directories) {
                long bytes = directory.sizes().keySet().stream()
                        .mapToLong(one -> needed.getOrDefault(one, 0L))
                        .sum();
                if (bytes > 0) {
                    bytes += Math.clamp(directory.totalBytes() / 10, 0, MAX_RECALL_RESERVE_BYTES);
                }
                if (directory.usableBytes() >= 0 && bytes > directory.usableBytes()) {
                    full.add("%s on broker %d needs %s and has %s free"
                            .formatted(
                                    directory.path(),
                                    broker,
                                    FindingFormat.bytes(bytes),
                                    FindingFormat.bytes(directory.usableBytes())));
                }
            }
        });
        return full;
    }

    /** Setting the key during a recall deletes, too. */
    private boolean deletesRemoteLog(PartitionView partition) {
        return !after(partition, ENABLE)
                && after(partition, DELETE)
                && (before(partition, ENABLE) || facts.tiering().isTiered(partition.topic()));
    }

    private Finding deletion(List<PartitionView> affected) {
        Set<TopicPartition> ids = affected.stream().map(PartitionView::id).collect(Collectors.toSet());
        List<String> behind = facts.after().groups().values().stream()
                .filter(group -> group.committed().entrySet().stream()
                        .anyMatch(one -> ids.contains(one.getKey())
                                && facts.tiering()
                                        .leader(one.getKey())
                                        .filter(leader -> leader.isRemote(Math.max(one.getValue(), leader.start())))
                                        .isPresent()))
                .map(GroupFacts::id)
                .sorted()
                .toList();
        String text = "The remote log of %s would be deleted at once. %s"
                .formatted(
                        FindingFormat.partitions(affected),
                        affected.stream().allMatch(one -> leader(one).isPresent())
                                ? "Up to %s (about %s) are in no other place."
                                        .formatted(
                                                FindingFormat.count(
                                                        affected.stream()
                                                                .flatMap(one -> leader(one).stream())
                                                                .mapToLong(one -> one.localStart() - one.start())
                                                                .sum(),
                                                        "record"),
                                                bytes(affected, this::remoteOnlyBytes))
                                : "How many records are in no other place could not be checked.");
        String advice =
                "To switch tiering off without loss, keep " + DELETE + " false: the records are then copied back.";
        return behind.isEmpty()
                ? Finding.warning("would-delete-remote", text, advice)
                : Finding.problem(
                        "would-delete-remote",
                        text + " Groups that have not read them all: " + FindingFormat.abbreviated(behind) + ".",
                        advice);
    }

    private Finding armed(List<PartitionView> affected) {
        return Finding.warning(
                "may-delete-remote",
                "Nothing would be deleted now. But switching tiering off for %s would then delete its remote records (now %s) instead of copying them back."
                        .formatted(
                                FindingFormat.partitions(affected),
                                bytes(
                                        affected,
                                        one -> leader(one)
                                                .map(TieredReplica::remoteBytes)
                                                .orElse(0L))),
                "Set it only together with " + ENABLE + "=false, when the records are no longer needed.");
    }

    private Finding uploadsStopped(List<PartitionView> affected) {
        return Finding.warning(
                "would-stop-uploads",
                "New records of %s would stay on the local disks for the whole retention, and be in no backup. Remote records stay readable."
                        .formatted(FindingFormat.partitions(affected)),
                "Check that the disks have space for that.");
    }

    /** @param unit {@code ms} or {@code bytes} */
    private static long localLimit(ConfigView topic, String unit) {
        long local = topic.number("local.retention." + unit, -2);
        long limit = local == -2 ? topic.number("retention." + unit, -1) : local;
        return limit < 0 ? Long.MAX_VALUE : limit;
    }

    private boolean lowers(PartitionView partition, String unit) {
        ConfigView now = facts.settings(partition);
        ConfigView then = change.applyTo(now);
        String key = "local.retention." + unit;
        return !now.text(key).equals(then.text(key)) && localLimit(then, unit) < localLimit(now, unit);
    }

    private boolean lowersLocalRetention(PartitionView partition) {
        return after(partition, ENABLE) && (lowers(partition, "ms") || lowers(partition, "bytes"));
    }

    private Finding freed(List<PartitionView> affected) {
        Optional<TieringProblem> failure = facts.tiering().storeFailure();
        if (failure.isPresent()) {
            return Finding.warning(
                    "would-depend-on-store",
                    "Broker %d cannot use the object store. What %s has not uploaded would stay on the disks, and what leaves them could not be read until the store works."
                            .formatted(failure.get().broker(), FindingFormat.partitions(affected)),
                    "Repair the store before you make this change.");
        }
        return Finding.ok(
                "would-free-disk",
                "Up to %s of %s would leave each replica's disk, in whole segments and only once they are uploaded. No record would be lost: consumers then read them from the object store."
                        .formatted(bytes(affected, this::freedBytes), FindingFormat.partitions(affected)));
    }

    private long freedBytes(PartitionView partition) {
        long kept = lowers(partition, "ms") ? 0 : localLimit(change.applyTo(facts.settings(partition)), "bytes");
        return Math.max(0, localBytes(partition) - kept);
    }

    private boolean setsUnusedLocalRetention(PartitionView partition) {
        return change.resource().type() == ConfigResource.Type.TOPIC
                && !after(partition, ENABLE)
                && change.requested().keySet().stream().anyMatch(key -> key.startsWith("local.retention."));
    }

    private Finding notTiered(List<PartitionView> affected) {
        return Finding.warning(
                "no-effect",
                "The local retention has no effect on topic %s, because it is not tiered."
                        .formatted(affected.getFirst().topic()),
                "Set " + ENABLE + "=true as well.");
    }
}
