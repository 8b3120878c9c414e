package io.odradek.controller.state.replica;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.context.BrokerSessionTracker;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.MetadataBatchBuilder;
import io.odradek.controller.state.context.TopicPartition;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Computes the leader and ISR changes when a broker is fenced, is unfenced, begins a controlled shutdown or loses a log
 * directory.
 */
public final class BrokerStateChanges {
    private BrokerStateChanges() {}

    /** Adds a command's own records to the last batch of ISR removals. */
    @FunctionalInterface
    interface FinalBatch<R> {
        /** Returns the complete last batch, including {@code partitionChanges}. */
        Decision<R> decide(CommandContext context, List<MetadataRecord> partitionChanges);
    }

    /**
     * Removes {@code brokers} from every ISR and leadership, and fences them only in the last batch, so that a new
     * controller that finds the work half done still has to fence them.
     *
     * @param onFenced updates the sessions once they are fenced
     */
    static <R> Decision<R> fence(
            CommandContext context, SortedSet<Integer> brokers, R reply, Consumer<BrokerSessionTracker> onFenced) {
        Set<TopicPartition> touched = new LinkedHashSet<>();
        brokers.forEach(id -> touched.addAll(context.index().inIsr(id)));
        return removeFromIsrs(
                context, DepartingReplicas.of(brokers), new ArrayList<>(touched), reply, (last, partitionChanges) -> {
                    List<MetadataRecord> records = new ArrayList<>();
                    for (int id : brokers) {
                        @Nullable BrokerImage broker = last.image().brokers().get(id);
                        if (broker != null && !broker.fenced()) {
                            records.add(MetadataRecords.fenced(id, broker.epoch()));
                        }
                    }
                    records.addAll(partitionChanges);
                    return Decision.of(records, reply).andThen(onFenced);
                });
    }

    /** Fences brokers whose sessions have expired; replies with their ids. */
    public static Decision<SortedSet<Integer>> fenceExpired(CommandContext context, SortedSet<Integer> expired) {
        return fence(context, expired, expired, sessions -> expired.forEach(sessions::onFenced));
    }

    /**
     * Begins a controlled shutdown: moves leadership off the broker and removes it from all ISRs. It stays registered
     * and unfenced.
     */
    static <R> Decision<R> beginControlledShutdown(CommandContext context, BrokerImage broker, R reply) {
        return removeFromIsrs(
                context,
                Set.of(broker.id()),
                DepartingReplicas.of(Set.of(broker.id())),
                reply,
                (last, partitionChanges) -> {
                    List<MetadataRecord> records = new ArrayList<>();
                    records.add(MetadataRecords.inControlledShutdown(broker.id(), broker.epoch()));
                    records.addAll(partitionChanges);
                    long offset = last.nextOffset();
                    return Decision.of(records, reply).andThen(sessions -> sessions.shuttingDown(broker.id(), offset));
                });
    }

    /**
     * Removes the replicas in a broker's failed log directories from every ISR and leadership; its other directories
     * stay online (KIP-112, KIP-858).
     */
    static <R> Decision<R> failDirectories(CommandContext context, BrokerImage broker, Set<UUID> lost, R reply) {
        DepartingReplicas departing = (id, directory) -> id == broker.id() && lost.contains(directory);
        return removeFromIsrs(context, Set.of(broker.id()), departing, reply, (_, partitionChanges) -> {
            List<UUID> online =
                    broker.logDirs().stream().filter(d -> !lost.contains(d)).toList();
            List<MetadataRecord> records = new ArrayList<>(partitionChanges);
            records.add(MetadataRecords.logDirs(broker.id(), broker.epoch(), online));
            return Decision.of(records, reply);
        });
    }

    /**
     * Unfences a broker and elects leaders for the leaderless partitions that it hosts, continuing in further batches
     * if needed.
     *
     * @param servedOffsetRecords records of its served offsets, which must be in the log before its replicas
     *     count
     */
    static <R> Decision<R> unfence(
            CommandContext context, BrokerImage broker, List<MetadataRecord> servedOffsetRecords, R reply) {
        Set<TopicPartition> hosted = context.index().of(broker.id());
        Set<TopicPartition> leaderless = context.index().leaderless();
        boolean fewerLeaderless = leaderless.size() < hosted.size();
        List<TopicPartition> waiting = new ArrayList<>();
        for (TopicPartition tp : fewerLeaderless ? leaderless : hosted) {
            if ((fewerLeaderless ? hosted : leaderless).contains(tp)) {
                waiting.add(tp);
            }
        }
        MetadataBatchBuilder metadataBatchBuilder = new MetadataBatchBuilder(context);
        servedOffsetRecords.forEach(metadataBatchBuilder::add);
        metadataBatchBuilder.add(MetadataRecords.unfenced(broker.id(), broker.epoch()));
        ActiveReplicaFilter activeReplicas =
                (id, directory) -> id == broker.id() ? broker.hasOnline(directory) : context.isActive(id, directory);
        return electMissingLeaders(context, activeReplicas, waiting, 0, metadataBatchBuilder, reply, _ -> {})
                .andThen(sessions -> sessions.onUnfenced(broker.id(), context.nowMs()));
    }

    /** Elects a leader for every leaderless partition that can have one. */
    public static <R> Decision<R> electMissingLeaders(CommandContext context, R reply) {
        return electMissingLeaders(
                context,
                context::isActive,
                List.copyOf(context.index().leaderless()),
                0,
                new MetadataBatchBuilder(context),
                reply,
                sessions -> sessions.electionsDue(false));
    }

    private static <R> Decision<R> electMissingLeaders(
            CommandContext context,
            ActiveReplicaFilter activeReplicas,
            List<TopicPartition> waiting,
            int from,
            MetadataBatchBuilder metadataBatchBuilder,
            R reply,
            Consumer<BrokerSessionTracker> whenDone) {
        PartitionEditFactory partitionEditFactory = new PartitionEditFactory(context, activeReplicas);
        int next = from;
        while (next < waiting.size() && !metadataBatchBuilder.full()) {
            partitionEditFactory.of(waiting.get(next++)).record().ifPresent(metadataBatchBuilder::add);
        }
        if (next == waiting.size()) {
            return Decision.of(metadataBatchBuilder.records(), reply).andThen(whenDone);
        }
        int resumeAt = next;
        return Decision.partial(
                        metadataBatchBuilder.records(),
                        reply,
                        v -> electMissingLeaders(
                                v, v::isActive, waiting, resumeAt, new MetadataBatchBuilder(v), reply, whenDone))
                .andThen(sessions -> sessions.electionsDue(true));
    }

    /**
     * Removes the departing replicas from every ISR, in as many batches as needed; {@code finalBatch} builds the last.
     *
     * @param brokers the brokers that host these replicas
     */
    static <R> Decision<R> removeFromIsrs(
            CommandContext context,
            Set<Integer> brokers,
            DepartingReplicas departing,
            R reply,
            FinalBatch<R> finalBatch) {
        Set<TopicPartition> touched = new LinkedHashSet<>();
        brokers.forEach(id -> touched.addAll(context.index().of(id)));
        return removeFromIsrs(context, departing, new ArrayList<>(touched), reply, finalBatch);
    }

    /** The same, for the {@code touched} partitions only. */
    static <R> Decision<R> removeFromIsrs(
            CommandContext context,
            DepartingReplicas departing,
            List<TopicPartition> touched,
            R reply,
            FinalBatch<R> finalBatch) {
        return removeFromIsrs(context, departing, touched, 0, reply, finalBatch);
    }

    private static <R> Decision<R> removeFromIsrs(
            CommandContext context,
            DepartingReplicas departing,
            List<TopicPartition> touched,
            int from,
            R reply,
            FinalBatch<R> finalBatch) {
        ActiveReplicaFilter activeReplicas =
                (id, directory) -> !departing.isDeparting(id, directory) && context.isActive(id, directory);
        MetadataBatchBuilder metadataBatchBuilder = new MetadataBatchBuilder(context);
        PartitionEditFactory partitionEditFactory = new PartitionEditFactory(context, activeReplicas);
        int next = from;
        while (next < touched.size() && !metadataBatchBuilder.full()) {
            TopicPartition tp = touched.get(next++);
            PartitionImage partition = partition(context, tp);
            if (departing.affects(partition)) {
                removeFromIsrs(partitionEditFactory.of(tp), departing, partition)
                        .record()
                        .ifPresent(metadataBatchBuilder::add);
            }
        }
        if (next == touched.size()) {
            return finalBatch.decide(context, metadataBatchBuilder.records());
        }
        int resumeAt = next;
        return Decision.partial(
                metadataBatchBuilder.records(),
                reply,
                v -> removeFromIsrs(v, departing, touched, resumeAt, reply, finalBatch));
    }

    private static PartitionEdit removeFromIsrs(
            PartitionEdit edit, DepartingReplicas departing, PartitionImage partition) {
        for (int id : partition.replicas()) {
            UUID directory = departing.directory(partition, id);
            if (!directory.equals(partition.directory(id))) {
                edit.assign(id, directory);
            }
        }
        return edit.markDataLoss(
                departing.retainedData(partition, DepartingReplicas.RetainedData.FLUSHED),
                departing.retainedData(partition, DepartingReplicas.RetainedData.OLDER));
    }

    static PartitionImage partition(CommandContext context, TopicPartition tp) {
        return context.image()
                .partition(tp.topicId(), tp.partition())
                .orElseThrow(
                        () -> new IllegalStateException("the partition index contains the unknown partition " + tp));
    }
}
