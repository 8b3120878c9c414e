package io.odradek.controller.state;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Changes leaders and in-sync replicas when a broker is fenced, unfenced, shut down or loses a
 * directory.
 */
final class BrokerStateChanges {
    private BrokerStateChanges() {}

    /** What a command decides besides, in the batch that ends a withdrawal. */
    @FunctionalInterface
    interface FinalBatch<R> {
        /** The whole batch, of which {@code partitionChanges} is a part. */
        Decision<R> decide(CommandContext context, List<MetadataRecord> partitionChanges);
    }

    /**
     * Takes {@code brokers} out of every ISR and leadership, and fences them in the batch that ends
     * it: the next leader of the log, finding the work half done, finds them to be fenced still.
     *
     * @param onFenced what to note once they are
     */
    static <R> Decision<R> fence(CommandContext context, SortedSet<Integer> brokers, R reply, Consumer<BrokerSessionTracker> onFenced) {
        return removeFromIsrs(context, brokers, DepartingReplicas.of(brokers), reply, (last, partitionChanges) -> {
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

    /** Moves everything off a broker that wants to stop; it stays registered and unfenced. */
    static <R> Decision<R> beginControlledShutdown(CommandContext context, BrokerImage broker, R reply) {
        return removeFromIsrs(context, Set.of(broker.id()), DepartingReplicas.of(Set.of(broker.id())), reply, (last, partitionChanges) -> {
            List<MetadataRecord> records = new ArrayList<>();
            records.add(MetadataRecords.inControlledShutdown(broker.id(), broker.epoch()));
            records.addAll(partitionChanges);
            long offset = last.nextOffset();
            return Decision.of(records, reply).andThen(sessions -> sessions.shuttingDown(broker.id(), offset));
        });
    }

    /**
     * Takes the replicas in failed directories of a broker out of every ISR and leadership; the
     * broker goes on with the others (KIP-112, KIP-858).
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
     * Brings a broker in, and gives leaders to partitions that waited for it: those that the first
     * batch has no room for by and by.
     *
     * @param servedOffsetRecords what its directories remember, to be known before anybody counts on them
     */
    static <R> Decision<R> unfence(CommandContext context, BrokerImage broker, List<MetadataRecord> servedOffsetRecords, R reply) {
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

    /** Gives a leader to every partition that waits for one and can have it. */
    static <R> Decision<R> electMissingLeaders(CommandContext context, R reply) {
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
                        v -> electMissingLeaders(v, v::isActive, waiting, resumeAt, new MetadataBatchBuilder(v), reply, whenDone))
                .andThen(sessions -> sessions.electionsDue(true));
    }

    /**
     * Takes what leaves out of every ISR, in as many batches as it takes; {@code finalBatch} makes the
     * last.
     *
     * @param brokers whose replicas these are
     */
    static <R> Decision<R> removeFromIsrs(CommandContext context, Set<Integer> brokers, DepartingReplicas departing, R reply, FinalBatch<R> finalBatch) {
        Set<TopicPartition> touched = new LinkedHashSet<>();
        brokers.forEach(id -> touched.addAll(context.index().of(id)));
        return removeFromIsrs(context, departing, new ArrayList<>(touched), 0, reply, finalBatch);
    }

    private static <R> Decision<R> removeFromIsrs(
            CommandContext context, DepartingReplicas departing, List<TopicPartition> touched, int from, R reply, FinalBatch<R> finalBatch) {
        ActiveReplicaFilter activeReplicas = (id, directory) -> !departing.isDeparting(id, directory) && context.isActive(id, directory);
        MetadataBatchBuilder metadataBatchBuilder = new MetadataBatchBuilder(context);
        PartitionEditFactory partitionEditFactory = new PartitionEditFactory(context, activeReplicas);
        int next = from;
        while (next < touched.size() && !metadataBatchBuilder.full()) {
            TopicPartition tp = touched.get(next++);
            PartitionImage partition = partition(context, tp);
            if (departing.affects(partition)) {
                removeFromIsrs(partitionEditFactory.of(tp), departing, partition).record().ifPresent(metadataBatchBuilder::add);
            }
        }
        if (next == touched.size()) {
            return finalBatch.decide(context, metadataBatchBuilder.records());
        }
        int resumeAt = next;
        return Decision.partial(metadataBatchBuilder.records(), reply, v -> removeFromIsrs(v, departing, touched, resumeAt, reply, finalBatch));
    }

    private static PartitionEdit removeFromIsrs(PartitionEdit edit, DepartingReplicas departing, PartitionImage partition) {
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
                .orElseThrow(() -> new IllegalStateException("the index names a lost " + tp));
    }
}
