package io.odradek.controller.state.context;

import io.odradek.controller.image.Demotions;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.control.Demotion;
import io.odradek.wire.control.HealthReport;
import io.odradek.wire.control.HealthVerdict;
import io.odradek.wire.control.metadata.UuidList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The brokers' health reports, and which brokers are demoted for a gray failure. Not replicated: a new active controller inherits
 * the demotions from the first reports that it receives. Confined to its owner.
 */
public final class BrokerHealth {
    private static final long REVIEW_MS = 250;

    /** A split between racks has many witnesses, so it needs to be observed only for a third of the time. */
    private static final int SPLIT_WEIGHT = 3;

    private final SortedMap<Integer, HealthReport> reports = new TreeMap<>();
    private final SortedMap<Integer, DemotionHysteresis> brokers = new TreeMap<>();

    /** Stand-ins for the reports of partly demoted brokers that have not reported to this controller yet. */
    private final Map<Integer, HealthReport> inherited = new TreeMap<>();

    private HealthVerdict verdict = HealthVerdict.getDefaultInstance();
    private long reviewedMs;

    /**
     * @param report null from a broker that sends no health reports
     */
    public void receive(int brokerId, @Nullable HealthReport report) {
        inherited.remove(brokerId);
        if (report == null) {
            reports.remove(brokerId);
            brokers.put(brokerId, new DemotionHysteresis(Demotion.NOT_DEMOTED));
        } else if (reports.put(brokerId, report) == null) {
            report.getDemotedMap().forEach((id, reason) -> {
                if (reason != Demotion.UNRECOGNIZED && !brokers.containsKey(id)) {
                    brokers.put(id, new DemotionHysteresis(reason));
                    inheritDirectories(id, report.getLastVerdict());
                }
            });
            brokers.putIfAbsent(brokerId, new DemotionHysteresis(Demotion.NOT_DEMOTED));
            publish(verdict.getProbePeers());
        }
    }

    private void inheritDirectories(int id, HealthVerdict last) {
        if (last.containsHealthyDirectories(id)) {
            UuidList healthy = last.getHealthyDirectoriesOrDefault(id, UuidList.getDefaultInstance());
            inherited.put(
                    id,
                    HealthReport.newBuilder()
                            .addAllHealthyDirectories(healthy.getValuesList())
                            .build());
        }
    }

    public HealthVerdict verdict() {
        return verdict;
    }

    public Set<Integer> demoted() {
        return verdict.getDemotedMap().keySet();
    }

    /** Why each demoted broker is demoted, by id. */
    public SortedMap<Integer, Cause> demotionCauses() {
        SortedMap<Integer, Cause> causes = new TreeMap<>();
        verdict.getDemotedMap().forEach((id, demotion) -> causes.put(id, causeOf(id, demotion)));
        return causes;
    }

    private static Cause causeOf(int id, Demotion demotion) {
        return switch (demotion) {
            case SLOW_DISK -> CauseCode.DEMOTED_SLOW_DISK.because("broker " + id + " has a slow disk");
            case FULL_DISK -> CauseCode.DEMOTED_FULL_DISK.because("broker " + id + " has a full disk");
            case UNREACHABLE ->
                CauseCode.DEMOTED_UNREACHABLE.because("broker " + id + " has broken links to other brokers");
            case NOT_DEMOTED, UNRECOGNIZED -> Cause.UNKNOWN;
        };
    }

    public Demotions demotions() {
        return new Demotions(verdict);
    }

    public boolean isDemoted(int brokerId) {
        return verdict.containsDemoted(brokerId);
    }

    /** Whether the broker is demoted for broken links. */
    public boolean isUnreachable(int brokerId) {
        return verdict.getDemotedOrDefault(brokerId, Demotion.NOT_DEMOTED) == Demotion.UNREACHABLE;
    }

    /** Those of {@code candidates} whose replicas no fault delays; all of them if there are none. */
    public List<Integer> preferHealthy(PartitionImage partition, List<Integer> candidates) {
        if (verdict.getDemotedCount() == 0) {
            return candidates;
        }
        List<Integer> healthy = candidates.stream()
                .filter(id -> !demotions().ofReplica(partition, id))
                .toList();
        return healthy.isEmpty() ? candidates : healthy;
    }

    /** Compares the latest reports; returns false if that is not due yet. */
    public boolean review(CommandContext context) {
        if (Math.abs(context.nowMs() - reviewedMs) < REVIEW_MS) {
            return false;
        }
        reviewedMs = context.nowMs();
        reports.keySet().removeIf(id -> !context.isActive(id));
        brokers.keySet().removeIf(id -> !context.image().brokers().containsKey(id));
        SortedMap<Integer, HealthReport> current = new TreeMap<>(reports);
        current.keySet().removeAll(context.sessions().unresponsive(context.nowMs()));
        var comparison =
                new HealthComparison(current, demoted(), context.sessions().reported()::isOpeningLogs);
        Set<Set<Integer>> brokenLinks = comparison.brokenLinks();
        Set<Integer> dropped = brokenLinks.isEmpty()
                ? Set.of()
                : rackSplit(context, current.keySet()).brokersToDrop(brokenLinks);
        Map<Integer, Demotion> outliers = comparison.outliers(dropped);
        brokers.forEach((id, broker) -> {
            // The steps are fixed, because a pause of this controller is no evidence.
            if (dropped.contains(id)) {
                broker.observe(Demotion.UNREACHABLE, SPLIT_WEIGHT * REVIEW_MS);
            } else if (current.containsKey(id)) {
                broker.observe(outliers.getOrDefault(id, Demotion.NOT_DEMOTED), REVIEW_MS);
            }
        });
        publish(!brokenLinks.isEmpty());
        return true;
    }

    /**
     * A choice stands while the split lasts. The controller first keeps a rack that writes need because other replicas are out of sync, then the
     * preferred one, then its own, and otherwise the larger.
     */
    private RackSplit rackSplit(CommandContext context, Set<Integer> reporters) {
        Map<Integer, String> racks = new TreeMap<>();
        context.image().brokers().forEach((id, broker) -> racks.put(id, broker.rack()));
        racks.keySet().retainAll(reporters);
        Set<String> kept = racks.keySet().stream()
                .filter(id -> !isUnreachable(id))
                .map(racks::get)
                .collect(Collectors.toSet());
        Map<String, Integer> needed = new HashMap<>();
        return new RackSplit(
                racks,
                Comparator.<String, Boolean>comparing(rack -> !kept.contains(rack))
                        .thenComparingInt(rack -> -needed.computeIfAbsent(rack, _ -> partitionsThatNeed(context, rack)))
                        .thenComparingInt(context.configs().leaderPreference("")::rank)
                        .thenComparing(rack -> !rack.equals(context.settings().rack()))
                        .thenComparingInt(rack -> -Collections.frequency(racks.values(), rack))
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** Counts those that have enough replicas outside the rack, but too few of them in sync. */
    private static int partitionsThatNeed(CommandContext context, String rack) {
        Predicate<Integer> isOutside = id -> !context.image().rackOf(id).equals(rack);
        int count = 0;
        for (TopicImage topic : context.image().topics().values()) {
            List<PartitionImage> lacking = topic.partitions().stream()
                    .filter(partition ->
                            partition.isr().size() < partition.replicas().size())
                    .toList();
            int min = lacking.isEmpty() ? 0 : context.configs().minInsyncReplicas(topic.name());
            count += (int) lacking.stream()
                    .filter(partition -> partition.replicas().stream()
                                            .filter(isOutside)
                                            .count()
                                    >= min
                            && partition.isr().stream().filter(isOutside).count() < min)
                    .count();
        }
        return count;
    }

    private void publish(boolean brokenLinks) {
        HealthVerdict.Builder next = HealthVerdict.newBuilder().setProbePeers(brokenLinks);
        brokers.forEach((id, broker) -> {
            if (broker.demotion() != Demotion.NOT_DEMOTED) {
                next.putDemoted(id, broker.demotion());
            }
            @Nullable HealthReport report = reports.containsKey(id) ? reports.get(id) : inherited.get(id);
            if (report == null || broker.demotion() == Demotion.NOT_DEMOTED) {
                return;
            }
            if (broker.demotion() == Demotion.UNREACHABLE) {
                next.setProbePeers(true);
            } else if (report.getHealthyDirectoriesCount() > 0) {
                next.putHealthyDirectories(
                        id,
                        UuidList.newBuilder()
                                .addAllValues(report.getHealthyDirectoriesList())
                                .build());
                next.addPartlyDemoted(id);
            }
        });
        verdict = next.build();
    }
}
