package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.MetricSeries;
import io.odradek.tools.state.PartitionView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Diagnoses from broker metrics: throttling by quotas, and slow or rejected produce requests. The metrics are per
 * broker, not per topic. Pure.
 */
record TrafficRules(ClusterFacts facts, SuggestedCommands commands) {
    private static final long SLOW_MS = 500;

    /** Advice for the errors that a producer causes; other errors have their own findings. */
    private static final Map<String, String> REMEDIES = Map.of(
            "MESSAGE_TOO_LARGE", "Have the producer send smaller batches, or raise max.message.bytes of its topic.",
            "INVALID_RECORD",
                    "The producer's log identifies the record; a compacted topic rejects records without a key. If the topic has schema validation, the broker's server.log names the topic and the field.",
            "INVALID_TIMESTAMP",
                    "Check the producer's clock, and message.timestamp.after.max.ms and message.timestamp.before.max.ms of its topic.",
            "CORRUPT_MESSAGE", "Check the producer's library and the network between it and the broker.",
            "TOPIC_AUTHORIZATION_FAILED",
                    "The broker's server.log names user and topic; grant Write with kafka-acls.sh.");

    List<Finding> writes() {
        List<Finding> findings = new ArrayList<>();
        for (int broker : leaders()) {
            slow(broker).ifPresent(findings::add);
            increases(broker, MetricSeries.Kind.ERRORS).forEach((series, increase) -> {
                String remedy = REMEDIES.get(series.label("error"));
                if (remedy != null && series.label("request").equals("Produce")) {
                    findings.add(Finding.warning(
                            "writes-refused",
                            "Broker %d rejected %s with %s in %s, counted over all its topics."
                                    .formatted(
                                            broker,
                                            FindingFormat.count(Math.round(increase), "write"),
                                            series.label("error"),
                                            FindingFormat.time(facts.windowMs())),
                            remedy));
                }
            });
        }
        return findings;
    }

    List<Finding> quotas(Predicate<MetricSeries> filter) {
        Map<MetricSeries, Double> throttled = new HashMap<>();
        leaders()
                .forEach(broker -> increases(broker, MetricSeries.Kind.THROTTLE_SECONDS)
                        .forEach((series, increase) -> throttled.merge(series, increase, Double::sum)));
        return throttled.entrySet().stream()
                .filter(one -> filter.test(one.getKey()))
                .sorted(Map.Entry.<MetricSeries, Double>comparingByValue().reversed())
                .map(one -> quota(one.getKey(), one.getValue()))
                .toList();
    }

    /** Whether a quota of this client id throttled its fetches between the samples. */
    boolean throttlesFetches(String client) {
        return facts.after().metrics().keySet().stream()
                .flatMap(broker -> increases(broker, MetricSeries.Kind.THROTTLE_SECONDS).keySet().stream())
                .anyMatch(series -> !series.label("quota").equals("producer_byte_rate")
                        && series.label("client_id").equals(client));
    }

    private Finding quota(MetricSeries series, double seconds) {
        List<String> entities = new ArrayList<>();
        List<String> types = new ArrayList<>();
        if (!series.label("user").isEmpty()) {
            entities.add("user " + series.label("user"));
            types.add("--entity-type users");
        }
        if (!series.label("client_id").isEmpty() || entities.isEmpty()) {
            entities.add("client id '" + series.label("client_id") + "'");
            types.add("--entity-type clients");
        }
        return Finding.warning(
                "quota-reached",
                "The quota %s of %s is reached: within %s, brokers throttled it for %s."
                        .formatted(
                                series.label("quota"),
                                String.join(" with ", entities),
                                FindingFormat.time(facts.windowMs()),
                                FindingFormat.time(Math.round(seconds * 1000))),
                "If the limit is not intended, raise it with --alter --add-config. This shows it:",
                commands.of("configs", "--describe " + String.join(" ", types)));
    }

    /** Metrics are optional, so their absence is only informational. */
    List<Finding> unmeasured(boolean onlyConfigured) {
        List<Integer> unmeasuredBrokers = leaders().stream()
                .filter(id -> !facts.after().metrics().containsKey(id))
                .filter(id -> !onlyConfigured
                        || !facts.broker(id)
                                .orElseThrow()
                                .settings()
                                .text("metrics.listener")
                                .isEmpty())
                .toList();
        return unmeasuredBrokers.isEmpty()
                ? List.of()
                : List.of(Finding.ok(
                        "no-metrics",
                        ("Request times, rejected writes and quotas were not checked on %s: no metrics"
                                        + " could be read from here.")
                                .formatted(FindingFormat.ids("broker", unmeasuredBrokers)),
                        "Set metrics.listener in server.properties to an address that this machine reaches."));
    }

    private Optional<Finding> slow(int broker) {
        double requests = ofProduce(broker, MetricSeries.Kind.REQUESTS);
        long localMs = Math.round(ofProduce(broker, MetricSeries.Kind.LOCAL_SECONDS) * 1000 / Math.max(1, requests));
        long remoteMs = Math.round(ofProduce(broker, MetricSeries.Kind.REMOTE_SECONDS) * 1000 / Math.max(1, requests));
        if (requests == 0 || localMs + remoteMs < SLOW_MS) {
            return Optional.empty();
        }
        Set<Integer> involved = new TreeSet<>(Set.of(broker));
        facts.where(one -> one.leader() == broker && facts.written(one.id()) > 0)
                .forEach(one -> involved.addAll(one.isr()));
        return Optional.of(Finding.warning(
                "writes-slow",
                ("Broker %d took %s on average for %s, over all its topics: %s processing, and %s waiting"
                                + " for disks and in-sync followers.")
                        .formatted(
                                broker,
                                FindingFormat.time(localMs + remoteMs),
                                FindingFormat.count(Math.round(requests), "produce request"),
                                FindingFormat.time(localMs),
                                FindingFormat.time(remoteMs)),
                remoteMs > localMs
                        ? ("Check disk latency (iostat -x 1) and the network on %s: the slowest"
                                        + " in-sync replica determines the latency.")
                                .formatted(FindingFormat.ids("broker", involved))
                        : "Check CPU load and garbage collection on broker %d.".formatted(broker)));
    }

    private List<Integer> leaders() {
        return facts.partitions().stream()
                .map(PartitionView::leader)
                .distinct()
                .filter(facts::responds)
                .sorted()
                .toList();
    }

    private double ofProduce(int broker, MetricSeries.Kind kind) {
        return increases(broker, kind).entrySet().stream()
                .filter(one -> one.getKey().label("request").equals("Produce"))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    private Map<MetricSeries, Double> increases(int broker, MetricSeries.Kind kind) {
        Map<MetricSeries, Double> before = facts.before().metrics().getOrDefault(broker, Map.of());
        Map<MetricSeries, Double> increases = new HashMap<>();
        facts.after().metrics().getOrDefault(broker, Map.of()).forEach((series, value) -> {
            double increase = value - before.getOrDefault(series, 0.0);
            if (series.kind() == kind && increase > 0) {
                increases.put(series, increase);
            }
        });
        return increases;
    }
}
