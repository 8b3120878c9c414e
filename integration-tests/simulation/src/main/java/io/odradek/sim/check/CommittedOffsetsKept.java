package io.odradek.sim.check;

import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.GroupEvent;
import io.odradek.sim.client.GroupEvent.CommitCompleted;
import io.odradek.sim.client.GroupEvent.CommitSent;
import io.odradek.sim.client.GroupEvent.FetchSent;
import io.odradek.sim.client.GroupEvent.Fetched;
import io.odradek.sim.client.GroupEvent.Owns;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An acknowledged commit is neither lost nor undone: who asks afterwards is told it, or a later
 * one. A refused commit is never seen. Members of one group commit no less than what they were told
 * when they began, so a lower one that is accepted after a higher one came from somebody who should
 * have been fenced.
 */
public final class CommittedOffsetsKept implements ClusterChecker {
    private static final long NO_OFFSET = -1;

    private record GroupPartition(String group, SimPartition at) {}

    private record Commit(long offset, long before) {}

    /** What had been acknowledged when somebody asked, and who was to be asked. */
    private record PendingFetch(int coordinator, Map<GroupPartition, Long> acknowledged) {}

    /** One group's place in one partition. */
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

    /** How many commits of one partition were acknowledged. */
    public long commits() {
        return commits;
    }

    /** How often somebody was told what was no longer true, by a deposed coordinator. */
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
            throw new IllegalStateException("an answer to no commit");
        }
        if (!accepted) {
            place.rejected.add(id);
            if (place.fetchedIds.contains(id)) {
                throw violation(key, "commit %s was seen and then refused".formatted(id));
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
                    "commit %s of offset %d was accepted when %d had been acknowledged"
                            .formatted(id, commit.offset, commit.before));
        }
        place.acknowledged = Math.max(place.acknowledged, commit.offset);
    }

    private void fetched(Fetched fetched) {
        GroupPartition key = new GroupPartition(fetched.group(), fetched.at());
        CommitHistory place = place(key.group, key.at);
        @Nullable PendingFetch pendingFetch = pendingFetches.get(fetched.requestId());
        if (pendingFetch == null) {
            throw new IllegalStateException("an answer to no question");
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
                    "offset %d was acknowledged, and then %d was read (commit %s)"
                            .formatted(before, fetched.offset(), fetched.id()));
        }
        if (fetched.offset() != NO_OFFSET) {
            @Nullable Commit commit = place.sent.get(fetched.id());
            if (commit == null || commit.offset != fetched.offset()) {
                throw violation(
                        key,
                        "offset %d of commit %s was read, which nobody made".formatted(fetched.offset(), fetched.id()));
            }
            if (place.rejected.contains(fetched.id())) {
                throw violation(key, "commit %s was refused, and then read".formatted(fetched.id()));
            }
            place.fetchedIds.add(fetched.id());
        }
    }

    private static Violation violation(GroupPartition key, String message) {
        return new Violation(
                CommittedOffsetsKept.class, "of group %s in %s: %s".formatted(key.group, key.at, message));
    }
}
