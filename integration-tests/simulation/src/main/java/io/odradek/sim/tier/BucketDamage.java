package io.odradek.sim.tier;

import io.odradek.broker.remote.RemoteLogs;
import io.odradek.log.io.ObjectState;
import io.odradek.log.io.SimBucket;
import io.odradek.log.remote.Footer;
import io.odradek.log.remote.RemoteKey;
import io.odradek.log.remote.RemotePartition;
import io.odradek.sim.check.ReplicaInspector;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.SimStore;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes the store lose, corrupt and withhold the objects of the {@link FragileTopics}, rolls them back, and gives one node a store of
 * its own for them. It notes which records a fault has taken the last copy of; the cluster must keep all others.
 */
final class BucketDamage {
    private static final long MS = 1_000_000;

    /** @param to exclusive */
    private record Stored(ByteBuffer bytes, RemotePartition partition, long from, long to) {}

    private final SimEnvironment world;
    private final SimStore store;
    private final SimBucket bucket;
    private final List<SimHost> hosts;
    private final SplittableRandom random;
    private final Predicate<String> isFragile;
    private final Runnable onDamage;
    private final Map<String, Integer> counts = new TreeMap<>();

    /** Every object with records that was ever stored. */
    private final Map<String, Stored> objects = new HashMap<>();

    /** A deletion of their records' other copies may be under way. */
    private final Set<String> readBack = new HashSet<>();

    private final Map<RemotePartition, BitSet> excused = new HashMap<>();

    /** The offsets that were left only on disks. */
    private final Map<RemotePartition, BitSet> onDisksOnly = new HashMap<>();

    private final Map<RemotePartition, Long> highestLocalStart = new HashMap<>();
    private Map<String, ByteBuffer> snapshot = Map.of();
    private boolean ended;

    BucketDamage(
            SimEnvironment world,
            List<SimHost> hosts,
            SplittableRandom random,
            Predicate<String> isFragile,
            Runnable onDamage) {
        this.world = world;
        this.store = world.store();
        this.bucket = store.bucket();
        this.hosts = hosts;
        this.random = random;
        this.isFragile = isFragile;
        this.onDamage = onDamage;
        store.onRead(readBack::add);
    }

    /** Call it for every PUT as it is sent. */
    void onPut(String key, List<ByteBuffer> content) {
        if (key.endsWith(".data") && isFragile.test(key)) {
            Footer footer = Footer.describe(key, content.getLast().duplicate());
            ByteBuffer bytes = ByteBuffer.allocate((int) footer.object().size());
            content.forEach(part -> bytes.put(part.duplicate()));
            objects.put(
                    key,
                    new Stored(
                            bytes.flip(),
                            footer.partition(),
                            footer.object().baseOffset(),
                            footer.object().endOffset()));
        }
    }

    void begin(int everyMsMax) {
        world.scheduler().after(random.nextLong(everyMsMax) * MS, () -> {
            if (!ended) {
                counts.merge(inject(), 1, Integer::sum);
                onDamage.run();
                begin(everyMsMax);
            }
        });
    }

    private String inject() {
        List<String> keys = bucket.keys("").stream().filter(isFragile).toList();
        int kind = random.nextInt(14);
        if (kind == 0 || keys.isEmpty()) {
            snapshot = new TreeMap<>();
            keys.forEach(key -> snapshot.put(key, bucket.read(key).orElseThrow()));
            return "store copied";
        } else if (kind == 1) {
            world.note("the store rolls back the fragile topics");
            damage(keys, () -> {
                keys.forEach(bucket::remove);
                snapshot.forEach(bucket::write);
            });
            return "store rolled back";
        } else if (kind == 2) {
            int host = TierPlan.pick(random, hosts).id();
            world.note("node " + host + " has a store of its own for the fragile topics");
            store.unshare(host, isFragile);
            world.scheduler().after(random.nextLong(8_000) * MS, store::share);
            return "store not shared";
        }
        // The newest keys are the ones whose records are still on disks.
        List<String> ofTopic = bucket.keys(RemoteKey.directoryOf(TierPlan.pick(random, keys)));
        String key = random.nextBoolean()
                ? TierPlan.pick(random, ofTopic)
                : ofTopic.get(Math.max(0, ofTopic.size() - 1 - random.nextInt(6)));
        if (kind >= 10) {
            ObjectState state = TierPlan.pick(random, List.of(ObjectState.values()));
            world.note("the store's " + key + " becomes " + state);
            damage(List.of(key), () -> bucket.setState(key, state));
            return "object " + state.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
        int size = bucket.read(key).orElseThrow().remaining();
        boolean loses = kind < 7 || size == 0;
        world.note("the store " + (loses ? "loses " : "corrupts ") + key);
        damage(List.of(key), () -> {
            if (loses) {
                bucket.remove(key);
            } else if (kind == 7) {
                bucket.truncate(key, random.nextInt(size));
            } else {
                bucket.flipBit(key, random.nextInt(size));
            }
        });
        return loses ? "object lost" : "object corrupted";
    }

    private void damage(List<String> keys, Runnable fault) {
        poll();
        Set<String> intact = keys.stream().filter(this::isIntact).collect(Collectors.toSet());
        // An object that is not listed stands in for the disks too, once it has been read back.
        List<String> before = keys.stream()
                .filter(key -> intact.contains(key) || (readBack.contains(key) && isReadable(key)))
                .toList();
        fault.run();
        for (String key : before) {
            if (intact.contains(key) ? !isIntact(key) : !isReadable(key)) {
                Stored lost = Objects.requireNonNull(objects.get(key));
                var offsets = new BitSet();
                offsets.set((int) lost.from, (int) lost.to);
                if (!readBack.contains(key)) {
                    offsets.andNot(inObjects(lost.partition));
                    int onDisks = (int) (long) highestLocalStart.getOrDefault(lost.partition, 0L);
                    of(onDisksOnly, lost.partition).or(offsets);
                    offsets.clear(Math.min(onDisks, offsets.length()), offsets.length());
                }
                of(excused, lost.partition).or(offsets);
            }
        }
    }

    private boolean isReadable(String key) {
        @Nullable Stored stored = objects.get(key);
        return stored != null
                && bucket.read(key).equals(Optional.of(stored.bytes))
                && bucket.stateOf(key).map(ObjectState::isReadable).orElse(true);
    }

    /** An object that is not listed cannot be found once its manifest page is lost. */
    private boolean isIntact(String key) {
        return isReadable(key) && !bucket.stateOf(key).equals(Optional.of(ObjectState.UNLISTED));
    }

    /** The offsets that intact objects of the shared store have. */
    BitSet inObjects(RemotePartition partition) {
        var offsets = new BitSet();
        objects.forEach((key, stored) -> {
            if (stored.partition.equals(partition) && isIntact(key)) {
                offsets.set((int) stored.from, (int) stored.to);
            }
        });
        return offsets;
    }

    /** A follower that starts above its leader has restarted at the end of the remote log, so one disk fewer has the rest. */
    void poll() {
        Map<RemotePartition, Long> leaders = new HashMap<>();
        Map<RemotePartition, Long> highest = new HashMap<>();
        ReplicaInspector.each(hosts, (_, replica) -> {
            if (FragileTopics.ownsTopic(replica.topic())) {
                RemotePartition partition = RemoteLogs.partition(replica.key());
                long start = replica.log().logStartOffset();
                highest.merge(partition, start, Math::max);
                if (replica.replica().isLeader()) {
                    leaders.merge(partition, start, Math::min);
                }
            }
        });
        highest.forEach((partition, start) -> {
            if (start > highestLocalStart.getOrDefault(partition, 0L)) {
                highestLocalStart.put(partition, start);
                BitSet atRisk = of(onDisksOnly, partition);
                if (start > leaders.getOrDefault(partition, -1L) && !atRisk.isEmpty()) {
                    atRisk.andNot(inObjects(partition));
                    of(excused, partition).or(atRisk.get(0, (int) (long) start));
                }
            }
        });
    }

    private static BitSet of(Map<RemotePartition, BitSet> sets, RemotePartition partition) {
        return sets.computeIfAbsent(partition, _ -> new BitSet());
    }

    /** Whether a fault may have taken the last copy. */
    boolean isExcused(RemotePartition partition, long offset) {
        return of(excused, partition).get((int) offset);
    }

    void end() {
        ended = true;
        store.share();
        // Nothing can delete such an object, so it would remain as an orphan.
        bucket.clear(ObjectState.LOCKED);
        bucket.clear(ObjectState.UNLISTED);
    }

    Map<String, Integer> injected() {
        return counts;
    }
}
