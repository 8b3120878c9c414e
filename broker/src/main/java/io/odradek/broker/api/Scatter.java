package io.odradek.broker.api;

import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaService;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.io.ColdRead;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Questions about partitions that live on several shards: each shard is asked once for all of its
 * own, and the last to answer completes the whole. Filled on one shard, then thread-safe: a place is
 * written by one shard only, and the count publishes it.
 *
 * @param <R> the answer about one partition
 */
final class Scatter<R> {
    private record Question<R>(int index, PartitionKey key, Ask<R> ask) {}

    /** Given the replica, or null if it is not here. Asked again once what was cold is brought. */
    interface Ask<R> {
        R of(@Nullable PartitionAccess replica) throws ColdRead;
    }

    private final ReplicaService replicas;
    private final PartitionShards shards;
    private final List<List<Question<R>>> byShard;
    private final List<@Nullable R> answers = new ArrayList<>();

    Scatter(ReplicaService replicas) {
        this.replicas = replicas;
        this.shards = replicas.shards();
        this.byShard = new ArrayList<>(shards.count());
        for (int i = 0; i < shards.count(); i++) {
            byShard.add(new ArrayList<>(0));
        }
    }

    /**
     * Asks on the partition's shard.
     *
     * @param unknown the answer if {@code topic} has no such partition
     */
    void ask(Optional<TopicImage> topic, int partition, R unknown, Ask<R> ask) {
        if (topic.isEmpty()
                || partition < 0
                || partition >= topic.get().partitions().size()) {
            answers.add(unknown);
            return;
        }
        PartitionKey key = new PartitionKey(topic.get().id(), partition);
        byShard.get(shards.indexOf(key.topicId(), partition)).add(new Question<>(answers.size(), key, ask));
        answers.add(null);
    }

    /** The answers by the topics of the request, whose partitions were asked in order. */
    static <T, R, A> List<A> byTopic(
            List<T> topics, ToIntFunction<T> partitions, List<R> answers, BiFunction<T, List<R>, A> answer) {
        List<A> all = new ArrayList<>(topics.size());
        int at = 0;
        for (T topic : topics) {
            int end = at + partitions.applyAsInt(topic);
            all.add(answer.apply(topic, List.copyOf(answers.subList(at, end))));
            at = end;
        }
        return all;
    }

    /** Asks all; {@code done} gets the answers in the order of the questions, on any shard. */
    void run(Consumer<List<R>> done) {
        @Nullable Object[] answered = answers.toArray();
        int asked = 0;
        for (List<Question<R>> questions : byShard) {
            asked += questions.isEmpty() ? 0 : 1;
        }
        AtomicInteger left = new AtomicInteger(asked);
        if (asked == 0) {
            complete(answered, done);
            return;
        }
        for (int i = 0; i < byShard.size(); i++) {
            List<Question<R>> questions = byShard.get(i);
            if (questions.isEmpty()) {
                continue;
            }
            ShardReplicas part = replicas.replicas(i);
            Runnable task = () -> askFrom(0, questions, part, answered, () -> {
                if (left.decrementAndGet() == 0) {
                    complete(answered, done);
                }
            });
            if (shards.shard(i).inShard()) {
                task.run();
            } else {
                shards.shard(i).execute(task);
            }
        }
    }

    private void askFrom(
            int first, List<Question<R>> questions, ShardReplicas part, @Nullable Object[] answered, Runnable then) {
        for (int i = first; i < questions.size(); i++) {
            Question<R> question = questions.get(i);
            try {
                answered[question.index] = question.ask.of(part.access(question.key));
            } catch (ColdRead cold) {
                int again = i;
                part.bring(cold, () -> askFrom(again, questions, part, answered, then));
                return;
            }
        }
        then.run();
    }

    @SuppressWarnings("unchecked") // Every place holds an R by now.
    private static <R> void complete(@Nullable Object[] answered, Consumer<List<R>> done) {
        List<R> all = new ArrayList<>(answered.length);
        for (@Nullable Object answer : answered) {
            if (answer == null) {
                throw new IllegalStateException("a partition was not answered for");
            }
            all.add((R) answer);
        }
        done.accept(all);
    }
}
