package io.odradek.sim.client;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Consumes the partitions assigned to a member: fetches their committed offsets, reads from there, and tracks the
 * positions.
 */
final class MemberPositions {

    private final SimClient data;
    private final ClientHistory history;
    private final CoordinatorClient coordinatorClient;
    private final GroupOffsetClient offsets;
    private final Supplier<GroupOffsetClient.Sender> identity;
    private final Map<SimPartition, LogReader> readers = new LinkedHashMap<>();
    private final Set<SimPartition> initializing = new HashSet<>();
    private final Map<SimPartition, Long> committed = new LinkedHashMap<>();
    private int round;
    private boolean fetchInFlight;

    /**
     * @param data the client for fetches, separate from the coordinator connection
     */
    MemberPositions(
            SimClient data,
            ClientHistory history,
            CoordinatorClient coordinatorClient,
            GroupOffsetClient offsets,
            Supplier<GroupOffsetClient.Sender> identity) {
        this.data = data;
        this.history = history;
        this.coordinatorClient = coordinatorClient;
        this.offsets = offsets;
        this.identity = identity;
    }

    /**
     * Commits the positions of {@code partitions}, without retries: if the commit fails, the records are consumed
     * again.
     */
    void commit(GroupOffsetClient.Sender sender, Collection<SimPartition> partitions, Runnable then) {
        Map<SimPartition, Long> positions = positions(partitions);
        offsets.commit(sender, positions, outcome -> {
            if (outcome == GroupOffsetClient.Outcome.KEPT) {
                committed(positions);
            }
            then.run();
        });
    }

    /** The positions of {@code partitions} that are beyond the committed offsets. */
    private Map<SimPartition, Long> positions(Collection<SimPartition> partitions) {
        Map<SimPartition, Long> positions = new TreeMap<>();
        readers.forEach((at, reader) -> {
            if (partitions.contains(at) && reader.position() > committed.getOrDefault(at, -1L)) {
                positions.put(at, reader.position());
            }
        });
        return positions;
    }

    /** Records an acknowledged commit. */
    private void committed(Map<SimPartition, Long> positions) {
        positions.forEach((at, offset) -> committed.merge(at, offset, Long::max));
    }

    /** Stops fetching these partitions, but keeps their positions until {@link #forget}. */
    void pause(Collection<SimPartition> partitions) {
        partitions.forEach(at -> {
            initializing.remove(at);
            LogReader reader = readers.get(at);
            if (reader != null) {
                reader.stop();
            }
        });
    }

    void forget(Collection<SimPartition> partitions) {
        pause(partitions);
        readers.keySet().removeAll(partitions);
        committed.keySet().removeAll(partitions);
    }

    /** Drops all partitions. */
    void drop() {
        round++;
        fetchInFlight = false;
        forget(List.copyOf(readers.keySet()));
        initializing.clear();
    }

    void begin(Collection<SimPartition> partitions) {
        initializing.addAll(partitions);
        fetchCommitted();
    }

    private void fetchCommitted() {
        if (fetchInFlight || initializing.isEmpty()) {
            return;
        }
        fetchInFlight = true;
        int mine = round;
        offsets.fetch(
                identity.get(),
                List.copyOf(initializing),
                found -> {
                    if (mine == round) {
                        fetchInFlight = false;
                        found.forEach(this::read);
                        fetchCommitted();
                    }
                },
                reason -> coordinatorClient.afterBackoff(() -> {
                    if (mine == round) {
                        fetchInFlight = false;
                        fetchCommitted();
                    }
                }));
    }

    private void read(SimPartition at, long offset) {
        if (initializing.remove(at)) {
            LogReader reader = new LogReader(data, history, at, Math.max(0, offset), GroupMember.FETCH_PAUSE_MS);
            readers.put(at, reader);
            committed.put(at, offset);
            reader.begin();
        }
    }
}
