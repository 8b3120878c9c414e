package io.odradek.controller.state.context;

import io.odradek.wire.control.Demotion;
import io.odradek.wire.control.HealthReport;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Compares the brokers' current health reports to find outliers: a slow disk, a full disk or broken links. A fault that
 * most brokers share marks none of them.
 */
final class HealthComparison {
    /** How many times slower than most others a disk must be. */
    private static final int SLOWDOWN_FACTOR = 4;

    private final SortedMap<Integer, HealthReport> reports;
    private final Set<Integer> demoted;
    private final IntPredicate openingLogs;

    /**
     * @param reports those of the active brokers
     * @param openingLogs such a broker may be too busy to send or answer a probe in time, which says nothing about its links
     */
    HealthComparison(SortedMap<Integer, HealthReport> reports, Set<Integer> demoted, IntPredicate openingLogs) {
        this.reports = reports;
        this.demoted = demoted;
        this.openingLogs = openingLogs;
    }

    /** @param dropped the brokers that lose in a {@link RackSplit}, whose links no longer matter */
    Map<Integer, Demotion> outliers(Set<Integer> dropped) {
        Map<Integer, Demotion> outliers = new HashMap<>();
        disconnected(dropped).forEach(id -> outliers.put(id, Demotion.UNREACHABLE));
        reports.forEach((id, report) -> {
            // To recover, a disk must get well below the limit that it exceeded.
            long ms = demoted.contains(id) ? 2 * report.getFsyncMs() : report.getFsyncMs();
            if (ms >= report.getSlowFsyncMs() && mostOthers(id, other -> SLOWDOWN_FACTOR * other.getFsyncMs() < ms)) {
                outliers.put(id, Demotion.SLOW_DISK);
            } else if (report.getDiskFull() && mostOthers(id, other -> !other.getDiskFull())) {
                outliers.put(id, Demotion.FULL_DISK);
            }
        });
        return outliers;
    }

    private boolean mostOthers(int id, Predicate<HealthReport> healthy) {
        long count = reports.entrySet().stream()
                .filter(other -> other.getKey() != id && healthy.test(other.getValue()))
                .count();
        return 2 * count > reports.size() - 1;
    }

    /** A minority without which all brokers but the {@code dropped} ones reach each other, or none. */
    private Set<Integer> disconnected(Set<Integer> dropped) {
        Set<Set<Integer>> links = brokenLinks();
        links.removeIf(link -> !Collections.disjoint(link, dropped));
        Set<Integer> cover = cover(
                links,
                Comparator.<Integer, Boolean>comparing(demoted::contains).thenComparing(Comparator.reverseOrder()));
        return 2 * cover.size() < reports.size() - dropped.size() ? cover : Set.of();
    }

    /** A greedy vertex cover. Among ends of equally many links, it takes the last by {@code keepFirst}. */
    static <T> Set<T> cover(Set<Set<T>> brokenLinks, Comparator<T> keepFirst) {
        Set<Set<T>> links = new HashSet<>(brokenLinks);
        Set<T> cover = new HashSet<>();
        while (!links.isEmpty()) {
            Map<T, Integer> degrees = new HashMap<>();
            links.forEach(link -> link.forEach(end -> degrees.merge(end, 1, Integer::sum)));
            T worst = Collections.max(
                    degrees.keySet(),
                    Comparator.<T>comparingInt(end -> degrees.getOrDefault(end, 0))
                            .thenComparing(keepFirst));
            cover.add(worst);
            links.removeIf(link -> link.contains(worst));
        }
        return cover;
    }

    Set<Set<Integer>> brokenLinks() {
        Set<Set<Integer>> links = new HashSet<>();
        reports.forEach((from, report) -> {
            for (int to : report.getUnreachableBrokersList()) {
                if (to != from && reports.containsKey(to) && !openingLogs.test(from) && !openingLogs.test(to)) {
                    links.add(Set.of(from, to));
                }
            }
        });
        return links;
    }
}
