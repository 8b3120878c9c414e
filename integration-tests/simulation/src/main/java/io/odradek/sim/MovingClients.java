package io.odradek.sim;

import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.client.MovingConsumer;
import io.odradek.sim.client.MovingConsumer.Kind;
import io.odradek.sim.client.MovingProducer;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Clients of one partition that are never restarted, and follow the bootstrap name, each after a delay of its own. */
final class MovingClients {
    static final SimPartition PARTITION = new SimPartition("moving", 0);
    private static final long MS = 1_000_000;
    private static final long MOVE_MS_MAX = 12_000;

    private final SplittableRandom random;
    private final List<MovingProducer> producers = new ArrayList<>();
    private final List<MovingConsumer> consumers = new ArrayList<>();
    private final List<SimClient> following = new ArrayList<>();

    /** The records that a failover has given up. */
    private final Set<RecordId> excused = new HashSet<>();

    private Predicate<MovingProducer.Acknowledgement> isExcused = _ -> false;
    private MirrorSite name;

    /** Whether a consumer may have been ahead of the cluster that it moved to. */
    private boolean movedEarly;

    private int movesDue;
    private boolean mayHaveUsedStandby;

    MovingClients(MirrorSite first, SplittableRandom random) {
        this.random = random;
        this.name = first;
        for (int i = 0; i < 4; i++) {
            consumers.add(new MovingConsumer(first.client(), PARTITION, i % 2 == 0 ? Kind.IN_GROUP : Kind.ASSIGNED));
            following.add(consumers.getLast().client());
        }
    }

    /** It is safe only in a planned switch, or in a failover that leaves offsets unused. */
    void addOldConsumer() {
        consumers.add(new MovingConsumer(name.client(), PARTITION, Kind.WITHOUT_EPOCHS));
    }

    /** Called once the new owner accepts writes. */
    void moveOldConsumer() {
        consumers.stream()
                .filter(consumer -> consumer.kind() == Kind.WITHOUT_EPOCHS)
                .forEach(consumer -> consumer.client().rebootstrap(name.ids));
    }

    void onFormerOwnerBecomingStandby() {
        mayHaveUsedStandby = movesDue > 0;
    }

    boolean mayHaveUsedStandby() {
        return mayHaveUsedStandby;
    }

    /** They get their ids from that cluster at once, and write from the next {@link #write} on. */
    void addProducers(MirrorSite site) {
        for (int i = random.nextInt(3); i >= 0; i--) {
            producers.add(new MovingProducer(site.client(), PARTITION));
        }
    }

    void write() {
        for (MovingProducer producer : producers) {
            producer.writeUntil(Long.MAX_VALUE);
            if (!following.contains(producer.client())) {
                following.add(producer.client());
            }
        }
    }

    /** Lets the producers write for as long as a move may take. With slow disks, a checker's read would never catch up with them. */
    void windDown() {
        producers.stream()
                .filter(MovingProducer::isWriting)
                .forEach(producer -> producer.writeUntil(producer.client().nowNanos() + MOVE_MS_MAX * MS));
    }

    /** Returns once no record is in flight. */
    void pause() {
        producers.forEach(producer -> producer.writeUntil(0));
        name.await(() -> producers.stream().allMatch(MovingProducer::isIdle) ? "" : "a moving producer is retrying");
    }

    /** @param early whether that cluster may still be copying */
    void moveTo(MirrorSite site, boolean early) {
        movedEarly |= early;
        name = site;
        for (SimClient client : following) {
            movesDue++;
            client.after(random.nextLong(random.nextInt(4) == 0 ? MOVE_MS_MAX : 2_000) * MS, () -> {
                movesDue--;
                client.rebootstrap(name.ids);
            });
        }
    }

    /** A failover gives up what the cluster has acknowledged, or will before it owns the topic again, from that offset on. */
    void excuse(MirrorSite from, long offset) {
        isExcused = ack -> from.ids.contains(ack.broker()) && (ack.offset() < 0 || ack.offset() >= offset);
    }

    /** Called before the former owner takes the topic back. */
    void endExcuses() {
        producers.stream()
                .flatMap(producer -> producer.acknowledged().stream())
                .filter(isExcused)
                .forEach(ack -> excused.add(ack.record()));
        isExcused = _ -> false;
    }

    private static Map<RecordId, List<Long>> stored(MirrorSite site) {
        Map<RecordId, List<Long>> offsets = new HashMap<>();
        site.read(PARTITION.topic(), 0).stream()
                .filter(batch -> !batch.control())
                .flatMap(batch -> batch.records().stream())
                .forEach(record -> offsets.computeIfAbsent(
                                RecordId.read(Objects.requireNonNull(record.value())), _ -> new ArrayList<>())
                        .add(record.offset()));
        return offsets;
    }

    /**
     * Ends the writes. The owner has every acknowledged record, and every consumer has seen all that it has.
     *
     * @param planned whether every move was a planned switch, so that nothing is repeated either
     */
    void check(MirrorSite owner, boolean planned) {
        pause();
        Map<RecordId, List<Long>> stored = stored(owner);
        Map<Long, Long> users =
                producers.stream().collect(Collectors.groupingBy(MovingProducer::producerId, Collectors.counting()));
        for (MovingProducer producer : producers) {
            for (MovingProducer.Acknowledgement ack : producer.acknowledged()) {
                List<Long> offsets = stored.getOrDefault(ack.record(), List.of());
                require(
                        !offsets.isEmpty() || excused.contains(ack.record()),
                        "%s of producer id %d is lost".formatted(ack, producer.producerId()));
                // Two producers that were given the same id before the clusters met fence each other's retries.
                require(
                        offsets.size() < 2 || !planned || users.getOrDefault(producer.producerId(), 0L) > 1,
                        "%s is stored at %s".formatted(ack, offsets));
            }
        }
        long end = owner.offset(PARTITION.topic(), 0, -1);
        owner.await(() ->
                consumers.stream().allMatch(consumer -> consumer.hasReached(owner.leader(PARTITION.topic(), 0), end))
                        ? ""
                        : "a moving consumer has not reached offset " + end);
        for (MovingConsumer consumer : consumers) {
            Set<MovingConsumer.Delivery> seen = new HashSet<>(consumer.delivered());
            stored.forEach((record, offsets) -> require(
                    seen.contains(new MovingConsumer.Delivery(offsets.getFirst(), record)),
                    "consumer %d has skipped %s at %s"
                            .formatted(consumer.client().host(), record, offsets)));
            require(
                    !planned
                            || movedEarly
                            || consumer.kind() == Kind.IN_GROUP
                            || seen.size() == consumer.delivered().size(),
                    "consumer %d has read records twice"
                            .formatted(consumer.client().host()));
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new ClusterChecker.Violation(MovingClients.class, otherwise);
        }
    }
}
