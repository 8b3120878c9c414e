package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.Facts;
import io.odradek.tools.explain.facts.Partition;
import io.odradek.tools.explain.facts.Series;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What the brokers' metrics tell: quotas that bite, writes that are slow or refused. They count by broker, not by topic. Pure. */
record TrafficRules(Facts facts, Commands commands) {
    private static final long SLOW_MS = 500;

    /** The errors that are a producer's doing; the others have findings of their own. */
    private static final Map<String, String> REMEDIES = Map.of(
            "MESSAGE_TOO_LARGE", "Have the producer send smaller batches, or raise max.message.bytes of its topic.",
            "INVALID_RECORD", "The producer's log names the record; a compacted topic takes none without a key.",
            "INVALID_TIMESTAMP",
                    "Check the producer's clock, and message.timestamp.after.max.ms and message.timestamp.before.max.ms of its topic.",
            "CORRUPT_MESSAGE", "Check the producer's library and the network between it and the broker.",
            "TOPIC_AUTHORIZATION_FAILED",
                    "The broker's server.log names user and topic; grant Write with kafka-acls.sh.");

    List<Finding> writes() {
        List<Finding> findings = new ArrayList<>();
        for (int broker : leaders()) {
            slow(broker).ifPresent(findings::add);
            rises(broker, Series.Kind.ERRORS).forEach((series, rise) -> {
                String remedy = REMEDIES.get(series.label("error"));
                if (remedy != null && series.label("request").equals("Produce")) {
                    findings.add(Finding.warning(
                            "writes-refused",
                            "Broker %d refused %s with %s in %s, counted over all its topics."
                                    .formatted(
                                            broker,
                                            Words.count(Math.round(rise), "write"),
                                            series.label("error"),
                                            Words.time(facts.windowMs())),
                            remedy));
                }
            });
        }
        return findings;
    }

    List<Finding> quotas(Predicate<Series> concerned) {
        Map<Series, Double> throttled = new HashMap<>();
        leaders()
                .forEach(broker -> rises(broker, Series.Kind.THROTTLE_SECONDS)
                        .forEach((series, rise) -> throttled.merge(series, rise, Double::sum)));
        return throttled.entrySet().stream()
                .filter(one -> concerned.test(one.getKey()))
                .sorted(Map.Entry.<Series, Double>comparingByValue().reversed())
                .map(one -> quota(one.getKey(), one.getValue()))
                .toList();
    }

    private Finding quota(Series series, double seconds) {
        List<String> who = new ArrayList<>();
        List<String> types = new ArrayList<>();
        if (!series.label("user").isEmpty()) {
            who.add("user " + series.label("user"));
            types.add("--entity-type users");
        }
        if (!series.label("client_id").isEmpty() || who.isEmpty()) {
            who.add("client id '" + series.label("client_id") + "'");
            types.add("--entity-type clients");
        }
        return Finding.warning(
                "quota-reached",
                "The quota %s of %s is reached: within %s brokers imposed %s of waiting."
                        .formatted(
                                series.label("quota"),
                                String.join(" with ", who),
                                Words.time(facts.windowMs()),
                                Words.time(Math.round(seconds * 1000))),
                "If the limit is not meant, raise it with --alter --add-config. This shows it:",
                commands.of("configs", "--describe " + String.join(" ", types)));
    }

    /** Metrics are optional, so their absence is a note. */
    List<Finding> unmeasured(boolean onlyConfigured) {
        List<Integer> blind = leaders().stream()
                .filter(id -> !facts.after().metrics().containsKey(id))
                .filter(id -> !onlyConfigured
                        || !facts.broker(id)
                                .orElseThrow()
                                .settings()
                                .text("metrics.listener")
                                .isEmpty())
                .toList();
        return blind.isEmpty()
                ? List.of()
                : List.of(Finding.ok(
                        "no-metrics",
                        "Request times, refused writes and quotas were not checked on %s: no metrics could be read from here."
                                .formatted(Words.ids("broker", blind)),
                        "Set metrics.listener in server.properties to an address that this machine reaches."));
    }

    private Optional<Finding> slow(int broker) {
        double requests = ofProduce(broker, Series.Kind.REQUESTS);
        long localMs = Math.round(ofProduce(broker, Series.Kind.LOCAL_SECONDS) * 1000 / Math.max(1, requests));
        long remoteMs = Math.round(ofProduce(broker, Series.Kind.REMOTE_SECONDS) * 1000 / Math.max(1, requests));
        if (requests == 0 || localMs + remoteMs < SLOW_MS) {
            return Optional.empty();
        }
        Set<Integer> involved = new TreeSet<>(Set.of(broker));
        facts.where(one -> one.leader() == broker && facts.written(one.id()) > 0)
                .forEach(one -> involved.addAll(one.isr()));
        return Optional.of(Finding.warning(
                "writes-slow",
                "Broker %d took %s on average for %s, over all its topics: %s working, and %s waiting for disks and in-sync followers."
                        .formatted(
                                broker,
                                Words.time(localMs + remoteMs),
                                Words.count(Math.round(requests), "produce request"),
                                Words.time(localMs),
                                Words.time(remoteMs)),
                remoteMs > localMs
                        ? "Check disk latency (iostat -x 1) and the network on %s: the slowest in-sync replica sets the pace."
                                .formatted(Words.ids("broker", involved))
                        : "Check processor load and garbage collection on broker %d.".formatted(broker)));
    }

    private List<Integer> leaders() {
        return facts.partitions().stream()
                .map(Partition::leader)
                .distinct()
                .filter(facts::answers)
                .sorted()
                .toList();
    }

    private double ofProduce(int broker, Series.Kind kind) {
        return rises(broker, kind).entrySet().stream()
                .filter(one -> one.getKey().label("request").equals("Produce"))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    private Map<Series, Double> rises(int broker, Series.Kind kind) {
        Map<Series, Double> before = facts.before().metrics().getOrDefault(broker, Map.of());
        Map<Series, Double> rises = new HashMap<>();
        facts.after().metrics().getOrDefault(broker, Map.of()).forEach((series, value) -> {
            double rise = value - before.getOrDefault(series, 0.0);
            if (series.kind() == kind && rise > 0) {
                rises.put(series, rise);
            }
        });
        return rises;
    }
}
