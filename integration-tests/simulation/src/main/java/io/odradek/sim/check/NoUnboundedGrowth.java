package io.odradek.sim.check;

import io.odradek.broker.app.BrokerCore;
import io.odradek.controller.ControllerCore;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.node.SimHost;
import io.odradek.wire.api.ApiKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Whatever a node keeps is bounded by what exists, and not by what has happened. Everything that
 * holds more than one thing is found by {@link HeapWalker}: parked fetches and acknowledgements,
 * proposals, readers and calls of raft, fetch sessions, members of groups and their timers, waits
 * for metadata, tables of partitions and producers, dependents of futures. None may hold more than
 * {@code 60 + 2 * (hosts + partitions + connections)}: a few of each kind for each thing that
 * exists, where each client has a bounded number of requests under way. Besides:
 *
 * <ul>
 *   <li>answers of controllers that may be asked for again: what is in the metadata log, and as
 *       many that changed nothing; five minutes' worth, within a budget of bytes
 *   <li>lists of segments, and what is kept for each of them: as many as there are on the disk
 *   <li>leader epochs of a log, terms of the metadata log: no more than there have been, for they
 *       are kept as long as records of them are
 *   <li>entries and changes of the metadata log in memory: no more than are in it; their bytes have
 *       a budget
 *   <li>fetch sessions, that outlive their connections: as many as are configured
 *   <li>handlers and their versions: one for each API
 *   <li>spans of a share partition: one for each record from its start offset on, when there were most of them; in the
 *       end there are none
 *   <li>open files: four for a segment; files: six for a segment, eight for a partition
 *   <li>connections: eight for every two hosts' pair, and those of clients
 * </ul>
 */
public final class NoUnboundedGrowth implements ClusterChecker {
    private static final int POLLS_PER_CHECK = 150;
    private static final int BASE_LIMIT = 60;

    /** The default of max.incremental.fetch.session.cache.slots. */
    private static final int FETCH_SESSIONS = 1000;

    /** Looks at a host that has not opened all its replicas see too few. */
    private static final Map<String, ToLongFunction<ResourceCounts>> SPECIAL_LIMITS = Map.ofEntries(
            Map.entry("ResponseCache.responses", c -> 2 * c.metadataOffset() + 512),
            // Kept while a log that may need it cannot be opened: a journal has 64 KiB, an entry at least one batch.
            Map.entry("JournalBacklog.index", _ -> 1024),
            Map.entry("FetchSessionCache.byId", _ -> FETCH_SESSIONS),
            Map.entry("HandlerRegistry.all", _ -> ApiKey.values().length),
            Map.entry("ApiVersionsHandler.served", _ -> ApiKey.values().length),
            Map.entry("ApiVersionsHandler.versions", _ -> ApiKey.values().length),
            Map.entry("SegmentList.entries", ResourceCounts::segments),
            Map.entry("FlushTask.files", c -> 3L * c.segments()),
            Map.entry("ProducerSnapshotFiles.offsets", c -> c.segments() + 2L),
            Map.entry("AuxiliaryWrites.indexed", ResourceCounts::segments),
            Map.entry("DirtyState.sealed", ResourceCounts::segments),
            Map.entry("EpochHistory.entries", c -> c.leaderEpoch() + 2L),
            Map.entry("TermRanges.ranges", c -> c.metadataTerm() + 3L),
            Map.entry("RaftLog.cache", c -> 2 * c.metadataOffset() + 512),
            Map.entry("Append.entries", c -> 2 * c.metadataOffset() + 512),
            Map.entry("AppendRequest.entries", c -> 2 * c.metadataOffset() + 512),
            Map.entry("RecentMetadataChanges.changes", c -> c.metadataOffset() + 1));

    private static final Set<String> SPANS =
            Set.of("OffsetSpanMap.byFirst", "InFlightRecords.storedAhead", "ShareStateDeltaLog.changes", "ShareState.records", "ReadAheadResult.records");

    private final Map<SimPartition, Long> shareStartOffsets = new HashMap<>();
    private long backlog;
    private int polls;

    @Override
    public void acknowledged(SimPartition at, RecordId first, int count, long offset) {
        if (at.topic().equals(ShareGroupPlan.TOPIC)) {
            backlog = Math.max(backlog, offset + count - shareStartOffsets.getOrDefault(at, 0L));
        }
    }

    @Override
    public void onShareEvent(ShareEvent event) {
        if (event instanceof ShareEvent.StartOffsetSeen startOffsetSeen) {
            shareStartOffsets.put(startOffsetSeen.position().at(), startOffsetSeen.position().offset());
        }
    }

    @Override
    public void poll(List<SimHost> hosts) {
        if (++polls % POLLS_PER_CHECK == 0) {
            hosts.forEach(host -> check(host, hosts));
        }
    }

    @Override
    public void finished(List<SimHost> hosts) {
        backlog = 0;
        hosts.forEach(host -> check(host, hosts));
    }

    private void check(SimHost host, List<SimHost> hosts) {
        if (!host.isUp()) {
            return;
        }
        ResourceCounts counts = ResourceCounts.of(host, hosts);
        HeapWalker.SizeVisitor visitor = (name, size, path) -> {
            if (size > bound(name, counts)) {
                requireAtMost(host, path.get(), size, bound(name, counts), counts);
            }
        };
        BrokerCore broker = host.broker();
        if (broker != null) {
            HeapWalker.walk(broker, visitor);
        }
        ControllerCore controller = host.controller();
        if (controller != null) {
            HeapWalker.walk(controller, visitor);
        }
        long handles = BASE_LIMIT + 4L * counts.segments();
        if (host.disk().openFiles() > handles) {
            requireAtMost(
                    host,
                    "open files " + host.disk().openFilesByName(),
                    host.disk().openFiles(),
                    handles,
                    counts);
        }
        long files = BASE_LIMIT + 6L * counts.segments() + 8L * counts.partitions();
        requireAtMost(host, "files", counts.files(), files, counts);
    }

    private long bound(String name, ResourceCounts counts) {
        if (SPANS.contains(name)) {
            return BASE_LIMIT + backlog;
        }
        ToLongFunction<ResourceCounts> history = SPECIAL_LIMITS.get(name);
        return history == null ? BASE_LIMIT + 2L * counts.liveEntities() : Math.max(BASE_LIMIT, history.applyAsLong(counts));
    }

    private static void requireAtMost(SimHost host, String what, long size, long limit, ResourceCounts counts) {
        if (size > limit) {
            throw new Violation(
                    NoUnboundedGrowth.class,
                    "node %d holds %d of %s, where no more than %d may be: %s"
                            .formatted(host.id(), size, what, limit, counts));
        }
    }
}
