package io.odradek.broker.health;

import io.odradek.broker.metadata.HealthExchange;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.LatencyHistogram;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.controller.image.Demotions;
import io.odradek.controller.image.Uuids;
import io.odradek.log.shard.Shard;
import io.odradek.wire.control.Demotion;
import io.odradek.wire.control.HealthReport;
import io.odradek.wire.control.HealthVerdict;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes this broker's disks and peers once a second, reports the results to the controller, and applies the
 * controller's demotion decisions. Confined to the control event loop, except where noted.
 */
public final class HealthMonitor implements HealthExchange {
    private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);
    private static final long INTERVAL_NANOS = 1_000_000_000;

    private final Shard control;
    private final MetadataView view;
    private final ReplicaManager replicas;
    private final LogDirHealth directories;
    private final PeerProbe peerProbe;
    private final BrokerLiveness liveness;
    private HealthVerdict verdict = HealthVerdict.getDefaultInstance();
    private Set<Integer> stalledLeaders = Set.of();
    private boolean gathering;
    private volatile boolean stopped;
    private volatile List<Integer> unreachablePeers = List.of();
    private volatile GrayFailureStatus status = new GrayFailureStatus(Demotion.NOT_DEMOTED, 0, List.of());

    public HealthMonitor(
            Shard control,
            MetadataView view,
            ReplicaManager replicas,
            LogDirHealth directories,
            PeerProbe peerProbe,
            BrokerLiveness liveness) {
        this.liveness = liveness;
        this.control = control;
        this.view = view;
        this.replicas = replicas;
        this.directories = directories;
        this.peerProbe = peerProbe;
    }

    /** Thread-safe. */
    public void start() {
        control.execute(this::tick);
    }

    /** Thread-safe. */
    public void stop() {
        stopped = true;
    }

    /** Thread-safe. */
    public GrayFailureStatus status() {
        return status;
    }

    /** The brokers that do not respond to this one's probes. Thread-safe. */
    public List<Integer> unreachablePeers() {
        return unreachablePeers;
    }

    /** Thread-safe. */
    public LatencyHistogram fsyncLatencies() {
        return directories.disk().latencies();
    }

    @Override
    public Optional<HealthReport> report() {
        if (directories.slowFsyncMs() == 0) {
            return Optional.empty();
        }
        return Optional.of(HealthReport.newBuilder()
                .setFsyncMs(directories.fsyncMs())
                .setSlowFsyncMs(directories.slowFsyncMs())
                .setDiskFull(directories.rejectsWrites())
                .addAllHealthyDirectories(Uuids.toProto(directories.healthyDirectories()))
                .setIndependentDirectories(true)
                .setLastVerdict(verdict)
                .addAllUnreachableBrokers(peerProbe.unreachable())
                .putAllDemotedValue(verdict.getDemotedValueMap())
                .build());
    }

    @Override
    public void onVerdict(HealthVerdict next) {
        if (stopped || next.equals(verdict)) {
            return;
        }
        if (!next.getDemotedMap().equals(verdict.getDemotedMap())
                || !next.getHealthyDirectoriesMap().equals(verdict.getHealthyDirectoriesMap())) {
            replicas.setDemotions(new Demotions(next));
        }
        verdict = next;
        updateStatus();
        probePeers();
    }

    private void tick() {
        if (stopped) {
            peerProbe.probe(List.of());
            return;
        }
        updateStatus();
        directories.nextRound(replicas.directories().states());
        replicas.io().setHung(directories.hungDirectories());
        if (gathering) {
            // An event loop is blocked.
            probePeers();
        } else {
            gatherStalledLeaders();
        }
        control.schedule(this::tick, INTERVAL_NANOS);
    }

    private void gatherStalledLeaders() {
        gathering = true;
        var _ = replicas.gather(ShardReplicas::stalledLeaders)
                .thenAccept(byShard -> control.execute(() -> {
                    gathering = false;
                    stalledLeaders = byShard.stream().flatMap(List::stream).collect(Collectors.toSet());
                    probePeers();
                }));
    }

    private void probePeers() {
        Set<Integer> suspects = new HashSet<>(stalledLeaders);
        suspects.addAll(liveness.unreachedBrokers());
        peerProbe.probe(ProbeTargets.forLinks(
                view.current(), replicas.brokerId(), peerProbe.unreachable(), suspects, verdict.getProbePeers()));
    }

    private void updateStatus() {
        GrayFailureStatus before = status;
        var now = new GrayFailureStatus(
                verdict.getDemotedOrDefault(replicas.brokerId(), Demotion.NOT_DEMOTED),
                directories.fsyncMs(),
                new Demotions(verdict).isPartlyDemoted(replicas.brokerId())
                        ? directories.faultyDirectories()
                        : List.of());
        status = now;
        unreachablePeers = peerProbe.unreachable();
        if (now.isDemoted()
                && (now.demotion() != before.demotion() || !now.limitedTo().equals(before.limitedTo()))) {
            now.readinessProblems().forEach(LOG::warn);
        } else if (before.isDemoted() && !now.isDemoted()) {
            LOG.info("This broker is no longer demoted.");
        }
        if (now.fsyncMs() >= LogDirHealth.STALLED_MS && before.fsyncMs() < LogDirHealth.STALLED_MS) {
            LOG.warn(
                    "An fsync has taken {} ms. Check the disks of log.dirs. These do not respond: {}",
                    now.fsyncMs(),
                    directories.hungDirectories());
        }
    }
}
