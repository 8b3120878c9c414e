package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.NextRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;

/** What one group did between the two samples, and what it could have read. Pure. */
record GroupProgress(ClusterFacts facts, GroupFacts before, GroupFacts now) {
    /** Going back once or twice is what a seek or a dropped connection looks like. */
    private static final int MIN_REREADS = 3;

    private static final int MIN_REREADS_BETWEEN_SAMPLES = 2;

    String id() {
        return now.id();
    }

    /** The partitions for which both the group's offset and the end offset are known, in order. */
    List<TopicPartition> known() {
        return now.committed().keySet().stream()
                .filter(facts.after().ends()::containsKey)
                .sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
                .toList();
    }

    long offset(TopicPartition partition) {
        return now.committed().getOrDefault(partition, 0L);
    }

    /** How far its offset advanced. */
    long read(TopicPartition partition) {
        return offset(partition) - before.committed().getOrDefault(partition, offset(partition));
    }

    boolean isOverdue(TopicPartition partition) {
        return facts.logs().isOverdue(partition, offset(partition));
    }

    Optional<NextRecord> next(TopicPartition partition) {
        return facts.logs().probe(partition, offset(partition));
    }

    /** Whether a record was deliverable the whole time, the log is intact, and the group's offset did not move. */
    boolean isStalled(TopicPartition partition) {
        boolean deliverable = switch (next(partition).orElse(null)) {
            case null -> offset(partition) < facts.deliverable(partition);
            case NextRecord.Intact(long next) -> next < facts.deliverable(partition);
            case NextRecord.None _, NextRecord.Unreadable _ -> false;
        };
        return deliverable
                && before.committed().containsKey(partition)
                && read(partition) == 0
                && !hasDamage(partition)
                && !waitsForStore(partition);
    }

    /** Whether the group's next record is only in the object store. */
    boolean readsRemotely(TopicPartition partition) {
        return facts.tiering().isRemote(partition, offset(partition));
    }

    /** Whether the group has yet to pass remote records that the leader fails to read. */
    boolean waitsForStore(TopicPartition partition) {
        return readsRemotely(partition)
                && (facts.tiering().failsReads(partition)
                        || next(partition).orElse(null) instanceof NextRecord.Unreadable);
    }

    /** Whether a replica is known to have a corrupt batch that the group has yet to pass. */
    boolean hasDamage(TopicPartition partition) {
        return facts.after()
                .reports()
                .damaged()
                .anyMatch(one -> one.partition().equals(partition)
                        && one.isCorruptBatch()
                        && one.offset() >= firstNeeded(partition));
    }

    /** A corrupt batch is reported by its first offset, which may lie before the group's. */
    private long firstNeeded(TopicPartition partition) {
        return next(partition).orElse(null) instanceof NextRecord.Intact ? offset(partition) : 0;
    }

    boolean keepsOwner(TopicPartition partition) {
        Optional<String> owner = now.owner(partition).map(GroupFacts.Member::id);
        return owner.isPresent() && owner.equals(before.owner(partition).map(GroupFacts.Member::id));
    }

    /** The fetches of the partition's owner, if there were any between the samples. */
    Optional<ConsumerActivity.Fetches> fetches(TopicPartition partition) {
        return now.owner(partition)
                .map(member -> facts.after().activity().fetches().get(ConsumerActivity.Fetcher.of(member, partition)))
                .filter(fetches -> fetches.idleMs() <= facts.windowMs());
    }

    /** How often the owner went back to its latest reread offset between the samples. */
    private long rereads(TopicPartition partition, ConsumerActivity.Fetches fetches) {
        return fetches.rereads()
                - now.owner(partition)
                        .map(member ->
                                facts.before().activity().fetches().get(ConsumerActivity.Fetcher.of(member, partition)))
                        .filter(earlier -> earlier.rereadOffset() == fetches.rereadOffset()
                                && earlier.rereads() <= fetches.rereads())
                        .map(ConsumerActivity.Fetches::rereads)
                        .orElse(0L);
    }

    /** Present if the owner keeps going back to one offset that the group has not committed. */
    Optional<ConsumerActivity.Fetches> retries(TopicPartition partition) {
        return fetches(partition)
                .filter(fetches -> read(partition) == 0
                        && fetches.rereads() >= MIN_REREADS
                        && rereads(partition, fetches) >= MIN_REREADS_BETWEEN_SAMPLES
                        && fetches.rereadOffset() >= offset(partition)
                        && fetches.rereadOffset() < facts.deliverable(partition));
    }

    /** Whether the owner fetches the partition, and does not return to records that were there before the samples. */
    boolean isReading(TopicPartition partition) {
        return fetches(partition)
                .filter(fetches ->
                        rereads(partition, fetches) == 0 || fetches.rereadOffset() >= facts.deliverable(partition))
                .isPresent();
    }

    /** Whether every broker's fetches are known, so that none from the owner means that it sent none. */
    boolean isTraced() {
        return facts.brokers().stream()
                .allMatch(broker ->
                        broker.fenced() || facts.after().activity().traced().contains(broker.id()));
    }

    /** The time since the offset was last committed, even unchanged. */
    Optional<Long> commitAgeMs(TopicPartition partition) {
        return Optional.ofNullable(
                facts.after().activity().commitAgesMs().get(new ConsumerActivity.GroupPartition(id(), partition)));
    }

    String lag(List<TopicPartition> partitions) {
        return records(partitions, one -> facts.after().ends().getOrDefault(one, 0L) - offset(one));
    }

    static String records(List<TopicPartition> partitions, ToLongFunction<TopicPartition> each) {
        return FindingFormat.count(
                partitions.stream()
                        .mapToLong(one -> Math.max(0, each.applyAsLong(one)))
                        .sum(),
                "record");
    }

    String window() {
        return FindingFormat.time(facts.windowMs());
    }

    /** Explains the part of the lag that no consumer can read now; empty, or sentences that each begin with a space. */
    String undeliverable(List<TopicPartition> partitions) {
        List<TopicPartition> delayed = partitions.stream()
                .filter(one -> facts.logs().due().getOrDefault(one, Long.MAX_VALUE)
                        < facts.after().ends().getOrDefault(one, 0L))
                .toList();
        List<TopicPartition> empty = partitions.stream()
                .filter(one -> next(one).orElse(null) instanceof NextRecord.None && !delayed.contains(one))
                .toList();
        return (delayed.isEmpty()
                        ? ""
                        : " Not due yet because of delivery.delay.ms: %s."
                                .formatted(records(
                                        delayed,
                                        one -> facts.after().ends().getOrDefault(one, 0L)
                                                - Math.max(
                                                        offset(one),
                                                        facts.logs().due().getOrDefault(one, 0L)))))
                + (empty.isEmpty()
                        ? ""
                        : " A fetch of %s returned no record: what is left there is transaction markers, aborted, compacted or not yet deliverable."
                                .formatted(FindingFormat.partitions(empty)));
    }
}
