package io.odradek.sim.check;

import io.odradek.broker.app.BrokerCore;
import io.odradek.controller.ControllerCore;
import io.odradek.sim.client.Address;
import io.odradek.sim.client.QueueEvent;
import io.odradek.sim.client.QueuePlan;
import io.odradek.sim.client.Written;
import io.odradek.sim.node.SimHost;
import io.odradek.wire.api.ApiKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Whatever a node keeps is bounded by what exists, and not by what has happened. Everything that
 * holds more than one thing is found by {@link Holdings}: parked fetches and acknowledgements,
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
public final class NothingUnboundedGrew implements ClusterChecker {
    private static final int LOOKS_BETWEEN = 150;
    private static final int FEW = 60;

    /** The default of max.incremental.fetch.session.cache.slots. */
    private static final int FETCH_SESSIONS = 1000;

    /** Looks at a host that has not opened all its replicas see too few. */
    private static final Map<String, ToLongFunction<Census>> HISTORIES = Map.ofEntries(
            Map.entry("GivenAnswers.answers", c -> 2 * c.metadataOffset() + 512),
            // Kept while a log that may need it cannot be opened: a journal has 64 KiB, an entry at least one batch.
            Map.entry("Backlog.index", _ -> 1024),
            Map.entry("FetchSessions.byId", _ -> FETCH_SESSIONS),
            Map.entry("HandlerRegistry.all", _ -> ApiKey.values().length),
            Map.entry("ApiVersionsHandler.served", _ -> ApiKey.values().length),
            Map.entry("ApiVersionsHandler.versions", _ -> ApiKey.values().length),
            Map.entry("SegmentList.entries", Census::segments),
            Map.entry("FlushTask.files", c -> 3L * c.segments()),
            Map.entry("ProducerSnapshots.offsets", c -> c.segments() + 2L),
            Map.entry("Beside.indexed", Census::segments),
            Map.entry("DirtyState.sealed", Census::segments),
            Map.entry("EpochHistory.entries", c -> c.leaderEpoch() + 2L),
            Map.entry("TermRanges.ranges", c -> c.metadataTerm() + 3L),
            Map.entry("RaftLog.cache", c -> 2 * c.metadataOffset() + 512),
            Map.entry("Append.entries", c -> 2 * c.metadataOffset() + 512),
            Map.entry("AppendRequest.entries", c -> 2 * c.metadataOffset() + 512),
            Map.entry("RecentChanges.changes", c -> c.metadataOffset() + 1));

    private static final Set<String> SPANS =
            Set.of("Spans.byFirst", "Ledger.ahead", "Trail.steps", "ShareState.records", "Survey.records");

    private final Map<Address, Long> queueStarts = new HashMap<>();
    private long backlog;
    private int looks;

    @Override
    public void acknowledged(Address at, Written first, int count, long offset) {
        if (at.topic().equals(QueuePlan.TOPIC)) {
            backlog = Math.max(backlog, offset + count - queueStarts.getOrDefault(at, 0L));
        }
    }

    @Override
    public void queued(QueueEvent event) {
        if (event instanceof QueueEvent.Started started) {
            queueStarts.put(started.place().at(), started.place().offset());
        }
    }

    @Override
    public void look(List<SimHost> hosts) {
        if (++looks % LOOKS_BETWEEN == 0) {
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
        Census census = Census.of(host, hosts);
        Holdings.Finder finder = (name, size, way) -> {
            if (size > bound(name, census)) {
                demand(host, way.get(), size, bound(name, census), census);
            }
        };
        BrokerCore broker = host.broker();
        if (broker != null) {
            Holdings.walk(broker, finder);
        }
        ControllerCore controller = host.controller();
        if (controller != null) {
            Holdings.walk(controller, finder);
        }
        long handles = FEW + 4L * census.segments();
        if (host.disk().openFiles() > handles) {
            demand(
                    host,
                    "open files " + host.disk().openFilesByName(),
                    host.disk().openFiles(),
                    handles,
                    census);
        }
        long files = FEW + 6L * census.segments() + 8L * census.partitions();
        demand(host, "files", census.files(), files, census);
    }

    private long bound(String name, Census census) {
        if (SPANS.contains(name)) {
            return FEW + backlog;
        }
        ToLongFunction<Census> history = HISTORIES.get(name);
        return history == null ? FEW + 2L * census.things() : Math.max(FEW, history.applyAsLong(census));
    }

    private static void demand(SimHost host, String what, long size, long most, Census census) {
        if (size > most) {
            throw new Violation(
                    NothingUnboundedGrew.class,
                    "node %d holds %d of %s, where no more than %d may be: %s"
                            .formatted(host.id(), size, what, most, census));
        }
    }
}
