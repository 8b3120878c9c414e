package io.odradek.sim.check;

import io.odradek.broker.app.BrokerCore;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.config.BrokerKeys;
import io.odradek.controller.ControllerCore;
import io.odradek.controller.image.ClusterImage;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.SimHost;
import io.odradek.wire.api.ApiKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/**
 * Detects leaks: the size of a node's data structures must depend on what exists, not on what has happened.
 * {@link HeapWalker} finds every collection: delayed fetches and acknowledgements, Raft proposals, reads and calls,
 * fetch sessions, group members and their timers, metadata waiters, partition and producer tables, and dependents of
 * futures. None may exceed {@code 60 + 2 * (hosts + partitions + connections)} entries, given that each client has a
 * bounded number of requests in flight. These have other limits:
 *
 * <ul>
 *   <li>controller responses cached for retries: those in the metadata log, and as many again without effect; kept
 *       for 5 minutes, within a byte budget
 *   <li>segment lists and per-segment state: the number of segments on the disk
 *   <li>leader epochs of a log and terms of the metadata log: the number that have existed, because they are kept
 *       as long as their records
 *   <li>metadata log entries and changes in memory: the length of the log; their bytes have a budget
 *   <li>fetch sessions, which outlive their connections: the configured maximum
 *   <li>the cache for remote records, and the pool of the tails' memory: what fits into their budgets
 *   <li>what a sweep, an audit or a repair works on: one page of a listing, which holds any remote log of a run
 *   <li>a controller's immutable copy of its configuration file: one per key
 *   <li>handlers and their versions: one per API
 *   <li>offset ranges of a share partition: one per record of the largest backlog; none at the end of the run
 *   <li>open files: 4 per segment, and those whose close is queued; files: 6 per segment and 8 per partition
 * </ul>
 */
public final class NoUnboundedGrowth implements ClusterChecker {
    private static final int POLLS_PER_CHECK = 150;
    private static final int BASE_LIMIT = 60;

    /** The files that an I/O thread is about to close. Their segments may already be deleted. */
    private static final String CLOSES = "TailWriter.closes";

    /** The default of max.incremental.fetch.session.cache.slots. */
    private static final int FETCH_SESSIONS = 1000;

    /** What fits into the largest cache for remote records that a run configures. */
    private static final int CACHE_ENTRIES = 200;

    /** Limits by "Class.field". The counts are too low on a host that has not opened all its replicas. */
    private static final Map<String, ToLongFunction<ResourceCounts>> SPECIAL_LIMITS = Map.ofEntries(
            Map.entry("ResponseCache.responses", c -> 2 * c.metadataOffset() + 512),
            // Retained while a log that may need it cannot be opened. A journal has 64 KiB, and an entry at least one
            // batch.
            Map.entry("JournalBacklog.index", _ -> 1024),
            Map.entry("CachePool.entries", _ -> CACHE_ENTRIES),
            Map.entry("CachePool.evictable", _ -> CACHE_ENTRIES),
            Map.entry("a lambda of Sweep", _ -> ObjectStore.MAX_KEYS),
            Map.entry("a lambda of RemoteLogAudit$Scope", _ -> ObjectStore.MAX_KEYS),
            Map.entry("KeyListing.page", _ -> ObjectStore.MAX_KEYS),
            Map.entry("RemoteLogCheck.pending", _ -> ObjectStore.MAX_KEYS),
            Map.entry("SubstituteSearch.below", _ -> ObjectStore.MAX_KEYS),
            Map.entry("SubstituteSearch.listed", _ -> ObjectStore.MAX_KEYS),
            Map.entry("SubstituteSearch.pieces", _ -> ObjectStore.MAX_KEYS),
            Map.entry("RemoteLogSalvage.objects", _ -> ObjectStore.MAX_KEYS),
            Map.entry("FetchSessionCache.byId", _ -> FETCH_SESSIONS),
            Map.entry("ControllerSettings.staticConfigs", _ -> BrokerKeys.all().size()),
            Map.entry("HandlerRegistry.all", _ -> ApiKey.values().length),
            Map.entry("HandlerRegistry.byKey", _ -> ApiKey.values().length),
            Map.entry("ApiVersionsHandler.served", _ -> ApiKey.values().length),
            Map.entry("ApiVersionsHandler.versions", _ -> ApiKey.values().length),
            Map.entry("SegmentList.entries", ResourceCounts::segments),
            Map.entry("LogIntegrity.holes", ResourceCounts::segments),
            Map.entry("AuxiliaryWrites.sealed", ResourceCounts::segments),
            Map.entry("FlushTask.files", c -> 3L * c.segments()),
            // The smallest chunks that fit into its budget.
            Map.entry("TailMemory.spare[]", _ -> 64 << 10),
            // Each entry is an open file.
            Map.entry(CLOSES, c -> 4L * c.segments()),
            Map.entry("ProducerSnapshotFiles.offsets", c -> c.segments() + 2L),
            Map.entry("AuxiliaryWrites.indexed", ResourceCounts::segments),
            Map.entry("DirtyState.sealed", ResourceCounts::segments),
            Map.entry("EpochHistory.entries", c -> c.leaderEpoch() + 2L),
            Map.entry("TermRanges.ranges", c -> c.metadataTerm() + 3L),
            Map.entry("RaftLog.cache", c -> 2 * c.metadataOffset() + 512),
            Map.entry("Append.entries", c -> 2 * c.metadataOffset() + 512),
            Map.entry("AppendRequest.entries", c -> 2 * c.metadataOffset() + 512),
            Map.entry("RecentMetadataChanges.changes", c -> c.metadataOffset() + 1));

    private static final Set<String> SPANS = Set.of(
            "OffsetSpanMap.byFirst",
            "InFlightRecords.storedAhead",
            "ShareStateDeltaLog.changes",
            "ShareState.records",
            "ReadAheadResult.records");

    private final Map<SimPartition, Long> shareStartOffsets = new HashMap<>();
    private long backlog;
    private int polls;

    /** The most partitions that deleted topics have retained at once. A broker that was down purges them late. */
    private int retainedPartitions;

    private int lastPartitions;

    /** The offset of the latest metadata that a check has seen. */
    private long lastOffset;

    @Override
    public void acknowledged(SimPartition at, RecordId first, int count, long offset) {
        if (at.topic().equals(ShareGroupPlan.TOPIC)) {
            backlog = Math.max(backlog, offset + count - shareStartOffsets.getOrDefault(at, 0L));
        }
    }

    @Override
    public void onShareEvent(ShareEvent event) {
        if (event instanceof ShareEvent.StartOffsetSeen startOffsetSeen) {
            shareStartOffsets.put(
                    startOffsetSeen.position().at(), startOffsetSeen.position().offset());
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
        var queuedCloses = new AtomicLong();
        HeapWalker.SizeVisitor visitor = (name, size, path) -> {
            if (name.equals(CLOSES)) {
                queuedCloses.addAndGet(size);
            }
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
        long handles = BASE_LIMIT + 4L * counts.segments() + queuedCloses.get();
        if (host.disk().openFiles() > handles) {
            requireAtMost(
                    host,
                    "open files " + host.disk().openFilesByName(),
                    host.disk().openFiles(),
                    handles,
                    counts);
        }
        ReplicaInspector.committed(hosts)
                .ifPresent(image -> retainedPartitions = Math.max(
                        retainedPartitions,
                        image.deletedTopics().allRetained().stream()
                                .mapToInt(topic -> topic.partitions().size())
                                .sum()));
        // Controllers that have just restarted know older metadata or none, but a host has the files of all its
        // partitions.
        long offset =
                ReplicaInspector.committed(hosts).map(ClusterImage::offset).orElse(-1L);
        boolean countsAll = offset >= lastOffset && counts.partitions() > 0;
        lastOffset = Math.max(lastOffset, offset);
        lastPartitions = countsAll ? counts.partitions() : Math.max(lastPartitions, counts.partitions());
        long files = BASE_LIMIT + 6L * counts.segments() + 8L * (lastPartitions + retainedPartitions);
        if (lastPartitions > 0) {
            requireAtMost(host, "files", counts.files(), files, counts);
        }
    }

    private long bound(String name, ResourceCounts counts) {
        if (SPANS.contains(name)) {
            return BASE_LIMIT + backlog;
        }
        ToLongFunction<ResourceCounts> history = SPECIAL_LIMITS.get(name);
        return history == null
                ? BASE_LIMIT + 2L * counts.liveEntities()
                : Math.max(BASE_LIMIT, history.applyAsLong(counts));
    }

    private static void requireAtMost(SimHost host, String what, long size, long limit, ResourceCounts counts) {
        if (size > limit) {
            throw new Violation(
                    NoUnboundedGrowth.class,
                    "node %d holds %d entries in %s, above the limit of %d: %s"
                            .formatted(host.id(), size, what, limit, counts));
        }
    }
}
