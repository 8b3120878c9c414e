package io.odradek.controller.state;

import io.odradek.controller.image.PartitionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The log directories of all brokers, as operators treat them: exchanged for blank ones and put
 * back later, set back to a copy made earlier, not mounted for a while. What a broker has of a
 * partition is what is in the directories that it has now.
 */
final class SimulatedLogDirs {
    /** One directory: how far each log in it goes, and what it remembers. */
    private static final class Disk {
        final UUID id;
        final Map<TopicPartition, Long> ends = new HashMap<>();

        /** Logs that a crash took records from, and that have not caught up since. */
        final Set<TopicPartition> torn = new HashSet<>();

        long served;

        Disk(UUID id) {
            this.id = id;
        }

        Disk copy() {
            Disk copy = new Disk(id);
            copy.ends.putAll(ends);
            copy.torn.addAll(torn);
            copy.served = served;
            return copy;
        }
    }

    private final RandomGenerator random;
    private final int dirsPerBroker;

    /** In the broker now, whether mounted or not. */
    private final Map<Integer, List<Disk>> installed = new HashMap<>();

    private final Map<Integer, List<Disk>> unmounted = new HashMap<>();
    private final Map<Integer, List<Disk>> removed = new HashMap<>();
    private final Map<Integer, Disk> backups = new HashMap<>();

    /**
     * @param dirsPerBroker directories that a broker has
     */
    SimulatedLogDirs(RandomGenerator random, int dirsPerBroker) {
        this.random = random;
        this.dirsPerBroker = dirsPerBroker;
    }

    private List<Disk> installed(int broker) {
        return installed.computeIfAbsent(
                broker,
                _ -> new ArrayList<>(Stream.generate(this::blank).limit(dirsPerBroker).toList()));
    }

    private Disk blank() {
        return new Disk(new UUID(7, random.nextLong()));
    }

    private List<Disk> mounted(int broker) {
        List<Disk> mounted = new ArrayList<>(installed(broker));
        mounted.removeAll(unmounted.getOrDefault(broker, List.of()));
        return mounted;
    }

    /** The ids that a start of the broker finds. */
    List<UUID> ids(int broker) {
        return ids(mounted(broker));
    }

    private static List<UUID> ids(List<Disk> disks) {
        return disks.stream().map(disk -> disk.id).toList();
    }

    /** What they remember. */
    Map<UUID, Long> served(int broker) {
        Map<UUID, Long> served = new HashMap<>();
        mounted(broker).forEach(disk -> served.put(disk.id, disk.served));
        return served;
    }

    void persistServedOffset(int broker, long offset) {
        mounted(broker).forEach(disk -> disk.served = offset);
    }

    /** Somebody works on a broker that is down. */
    void tamperWith(int broker) {
        List<Disk> disks = installed(broker);
        int i = random.nextInt(disks.size());
        unmounted.remove(broker);
        switch (random.nextInt(9)) {
            case 0 -> {
                removed.computeIfAbsent(broker, _ -> new ArrayList<>()).add(disks.get(i));
                disks.set(i, blank());
            }
            case 1 -> {
                List<Disk> removedDisks = removed.getOrDefault(broker, new ArrayList<>());
                if (!removedDisks.isEmpty()) {
                    Disk returning = removedDisks.remove(random.nextInt(removedDisks.size()));
                    // Never two copies of one disk at once.
                    int slot = ids(disks).indexOf(returning.id);
                    removedDisks.add(disks.set(slot < 0 ? i : slot, returning));
                }
            }
            case 2 -> backups.put(broker, disks.get(i).copy());
            case 3 -> {
                @Nullable Disk backup = backups.get(broker);
                for (int d = 0; d < disks.size() && backup != null; d++) {
                    if (disks.get(d).id.equals(backup.id)) {
                        removed.computeIfAbsent(broker, _ -> new ArrayList<>()).add(disks.set(d, backup.copy()));
                    }
                }
            }
            case 4 -> {
                if (disks.size() > 1) {
                    unmounted.put(broker, List.of(disks.get(i)));
                }
            }
            default -> {}
        }
    }

    /** A broker that is unregistered is forgotten, and its backups must not be used. */
    void dropBackups(int broker) {
        backups.remove(broker);
    }

    /** Whatever was ever taken out of the broker, and is not lost, is in it again. */
    void reinstallAll(int broker) {
        unmounted.remove(broker);
        for (Disk returning : removed.getOrDefault(broker, List.of())) {
            if (!ids(installed(broker)).contains(returning.id)) {
                installed(broker).add(returning);
            }
        }
        removed.remove(broker);
    }

    /**
     * Where the broker's replica is: where metadata says, if that is here; else where one is found;
     * else it begins with nothing.
     */
    UUID directoryOf(int broker, TopicPartition tp, UUID assigned) {
        return locate(broker, tp, assigned).id;
    }

    private Disk locate(int broker, TopicPartition tp, UUID assigned) {
        List<Disk> mounted = mounted(broker);
        return mounted.stream()
                .filter(disk -> disk.id.equals(assigned))
                .findFirst()
                .or(() -> mounted.stream().filter(d -> d.ends.containsKey(tp)).findFirst())
                .orElseGet(mounted::getFirst);
    }

    long end(int broker, TopicPartition tp, PartitionImage p) {
        return locate(broker, tp, p.directory(broker)).ends.getOrDefault(tp, 0L);
    }

    void end(int broker, TopicPartition tp, PartitionImage p, long end) {
        Disk disk = locate(broker, tp, p.directory(broker));
        disk.ends.put(tp, end);
        disk.torn.remove(tp);
    }

    boolean isTorn(int broker, TopicPartition tp, PartitionImage p) {
        return locate(broker, tp, p.directory(broker)).torn.contains(tp);
    }

    private Stream<Disk> allDisks() {
        return Stream.of(
                        installed.values().stream().flatMap(List::stream),
                        removed.values().stream().flatMap(List::stream),
                        backups.values().stream())
                .flatMap(disks -> disks);
    }

    /** Another history begins at {@code end}: what any copy has beyond is worth nothing. */
    void truncateAll(TopicPartition tp, long end) {
        allDisks().forEach(disk -> disk.ends.computeIfPresent(tp, (_, e) -> Math.min(e, end)));
    }

    void delete(int broker, TopicPartition tp) {
        mounted(broker).forEach(disk -> disk.ends.remove(tp));
    }

    /** A crash takes what was not flushed. */
    void loseTails(int broker) {
        for (Disk disk : mounted(broker)) {
            disk.ends.replaceAll((_, end) -> random.nextLong(end + 1));
            disk.torn.addAll(disk.ends.keySet());
        }
    }
}
