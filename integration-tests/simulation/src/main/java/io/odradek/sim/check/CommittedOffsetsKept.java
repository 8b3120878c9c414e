package io.odradek.sim.check;

import io.odradek.sim.client.GroupEvent;
import io.odradek.sim.client.GroupEvent.CommitCompleted;
import io.odradek.sim.client.GroupEvent.CommitSent;
import io.odradek.sim.client.GroupEvent.FetchSent;
import io.odradek.sim.client.GroupEvent.Fetched;
import io.odradek.sim.client.GroupEvent.Owns;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an acknowledged offset commit is neither lost nor undone: a later OffsetFetch returns it or a newer one,
 * and never a rejected commit. Members never commit below the offset that they started from, so a lower commit accepted
 * after a higher one came from a member that should have been fenced.
 */
public final class CommittedOffsetsKept implements ClusterChecker {
    private static final long NO_OFFSET = -1;

    private record GroupPartition(String group, SimPartition at) {}

    private record Commit(long offset, long before) {}

    /** The acknowledged offsets and the coordinator at the time when an OffsetFetch was sent. */
    private record PendingFetch(int coordinator, Map<GroupPartition, Long> acknowledged) {}

    /** The commits of one group for one partition. */
    private static final class CommitHistory {
        final Map<String, Commit> sent = new HashMap<>();
        final Set<String> rejected = new HashSet<>();
        final Set<String> fetchedIds = new HashSet<>();
        final Set<Integer> staleReads = new HashSet<>();
        long acknowledged = NO_OFFSET;
    }

    private final Map<GroupPartition, CommitHistory> places = new HashMap<>();
    private final Map<Integer, PendingFetch> pendingFetches = new HashMap<>();
    private final CurrentCoordinators coordinators = new CurrentCoordinators();
    private long commits;
    private long staleReads;

    /** The number of acknowledged per-partition commits. */
    public long commits() {
        return commits;
    }

    /** How often a deposed coordinator returned a stale offset. */
    public long staleReads() {
        return staleReads;
    }

    @Override
    public void poll(List<SimHost> hosts) {
        coordinators.poll(hosts);
    }

    @Override
    public void onGroupEvent(GroupEvent event) {
        switch (event) {
            case Owns _ -> {}
            case CommitSent(String group, SimPartition at, long offset, String id) -> {
                CommitHistory place = place(group, at);
                place.sent.put(id, new Commit(offset, place.acknowledged));
            }
            case CommitCompleted(String group, SimPartition at, String id, boolean accepted) ->
                onForwardResponse(new GroupPartition(group, at), id, accepted);
            case FetchSent(String group, int ticket) -> {
                Map<GroupPartition, Long> now = new HashMap<>();
                places.forEach((place, history) -> {
                    if (place.group.equals(group)) {
                        now.put(place, history.acknowledged);
                    }
                });
                pendingFetches.put(ticket, new PendingFetch(coordinators.of(group), now));
            }
            case Fetched fetched -> fetched(fetched);
        }
    }

    private CommitHistory place(String group, SimPartition at) {
        return places.computeIfAbsent(new GroupPartition(group, at), _ -> new CommitHistory());
    }

    private void onForwardResponse(GroupPartition key, String id, boolean accepted) {
        CommitHistory place = place(key.group, key.at);
        @Nullable Commit commit = place.sent.get(id);
        if (commit == null) {
            throw new IllegalStateException("Response to an unknown offset commit");
        }
        if (!accepted) {
            place.rejected.add(id);
            if (place.fetchedIds.contains(id)) {
                throw violation(key, "commit %s was returned by OffsetFetch and then rejected".formatted(id));
            }
            return;
        }
        commits++;
        if (place.staleReads.contains(Integer.parseInt(id.substring(0, id.indexOf('/'))))) {
            place.acknowledged = commit.offset;
            return;
        }
        if (commit.offset < commit.before) {
            throw violation(
                    key,
                    "commit %s of offset %d was accepted after offset %d had been acknowledged"
                            .formatted(id, commit.offset, commit.before));
        }
        place.acknowledged = Math.max(place.acknowledged, commit.offset);
    }

    private void fetched(Fetched fetched) {
        GroupPartition key = new GroupPartition(fetched.group(), fetched.at());
        CommitHistory place = place(key.group, key.at);
        @Nullable PendingFetch pendingFetch = pendingFetches.get(fetched.requestId());
        if (pendingFetch == null) {
            throw new IllegalStateException("Response to an unknown offset fetch");
        }
        long before = pendingFetch.acknowledged.getOrDefault(key, NO_OFFSET);
        boolean fromCurrentCoordinator =
                fetched.broker() == pendingFetch.coordinator && fetched.broker() == coordinators.of(key.group);
        if (fetched.offset() < before && !fromCurrentCoordinator) {
            place.staleReads.add(fetched.requestId() / GroupEvent.Fetched.REQUEST_IDS_PER_CLIENT);
            staleReads++;
        } else if (fetched.offset() < before) {
            throw violation(
                    key,
                    "offset %d was acknowledged, but OffsetFetch then returned %d (commit %s)"
                            .formatted(before, fetched.offset(), fetched.id()));
        }
        if (fetched.offset() != NO_OFFSET) {
            @Nullable Commit commit = place.sent.get(fetched.id());
            if (commit == null || commit.offset != fetched.offset()) {
                throw violation(
                        key,
                        "OffsetFetch returned offset %d of commit %s, which no member sent"
                                .formatted(fetched.offset(), fetched.id()));
            }
            if (place.rejected.contains(fetched.id())) {
                throw violation(key, "commit %s was rejected and then returned by OffsetFetch".formatted(fetched.id()));
            }
            place.fetchedIds.add(fetched.id());
        }
    }

    private static Violation violation(GroupPartition key, String message) {
        return new Violation(
                CommittedOffsetsKept.class, "group %s, partition %s: %s".formatted(key.group, key.at, message));
    }
}
