package io.odradek.tools.mirror.read;

import static java.util.Objects.requireNonNull;

import io.odradek.tools.cli.Failure;
import io.odradek.tools.mirror.compare.Finding;
import io.odradek.tools.mirror.compare.Kind;
import io.odradek.tools.mirror.compare.Settings;
import io.odradek.tools.mirror.compare.Terms;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;

/** One comparison of two clusters. Changes nothing in either. */
public final class Survey {
    private final Side source;
    private final Side target;
    private final Scope scope;
    private final List<Finding> general = new ArrayList<>();

    private Survey(Side source, Side target, Scope scope) {
        this.source = source;
        this.target = target;
        this.scope = scope;
    }

    public static Outcome of(Side source, Side target, Scope scope) throws InterruptedException, ExecutionException {
        return new Survey(source, target, scope).run();
    }

    /** What one side says of the chosen topics and groups. */
    private record Stock(
            Map<String, TopicDescription> topics,
            Map<String, Settings> settings,
            Map<TopicPartition, Map<String, OffsetAndMetadata>> positions,
            Map<TopicPartition, Long> ends) {

        /** Positions are asked before ends, so that none lies behind them. */
        static Stock of(Side side, List<String> names, List<String> groups) {
            var topics = side.describe(names);
            var partitions = topics.values().stream()
                    .flatMap(t -> t.partitions().stream().map(p -> new TopicPartition(t.name(), p.partition())))
                    .toList();
            return new Stock(topics, side.settings(names), new Groups(side).positions(groups), side.ends(partitions));
        }

        int partitions(String topic) {
            TopicDescription description = topics.get(topic);
            return description == null ? 0 : description.partitions().size();
        }

        PartitionPair.Half half(String topic, int number) {
            var partition = new TopicPartition(topic, number);
            return new PartitionPair.Half(
                    partition, requireNonNull(ends.get(partition)), positions.getOrDefault(partition, Map.of()));
        }
    }

    private Outcome run() throws InterruptedException, ExecutionException {
        Instant moment = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        leftOut("by --skip", scope.skipped());
        leftOut("by --ignore-setting", scope.ignoredSettings());
        List<String> names = topics();
        List<String> groups = groups();
        List<AclBinding> acls = lackingAcls();
        Stock from = Stock.of(source, names, groups);
        Stock to = Stock.of(target, copies(names), groupsOfTarget(groups));
        var pairs = new ConcurrentLinkedQueue<PartitionPair>();
        for (String name : names) {
            for (int p = 0; p < Math.min(from.partitions(name), to.partitions(copy(name))); p++) {
                var half = from.half(name, p);
                var terms = Terms.of(
                        requireNonNull(from.settings.get(name)), half.end(), scope.depth() == Scope.Depth.OFFSETS);
                pairs.add(new PartitionPair(half, to.half(copy(name), p), terms));
            }
        }
        var compared = compare(pairs).stream()
                .sorted(Comparator.comparingInt(
                        c -> c.pair().source().partition().partition()))
                .collect(
                        Collectors.groupingBy(c -> c.pair().source().partition().topic()));
        var topics = names.stream()
                .map(name -> topic(name, from, to, compared.getOrDefault(name, List.of())))
                .toList();
        return new Outcome(moment, topics, acls, general);
    }

    private List<String> topics() {
        Set<String> all = source.topics();
        var names = new ArrayList<>(Selection.of("topic", scope.topics(), all));
        if (names.size() < all.size()) {
            leftOut("by --topic", List.of(Finding.number(all.size() - names.size(), "topic")));
        }
        var own = names.stream()
                .filter(name -> Selection.isOfMirrorMaker(name, scope.topics()))
                .toList();
        leftOut("MirrorMaker's topics", own);
        names.removeAll(own);
        if (names.isEmpty()) {
            throw new Failure("Nothing to compare: %s has no topic that this user may see".formatted(source));
        }
        return names;
    }

    private List<String> copies(List<String> names) {
        Set<String> wanted = names.stream().map(this::copy).collect(Collectors.toSet());
        Set<String> all = target.topics();
        if (scope.topics() == null) {
            leftOut(
                    "topics only on the target",
                    all.stream()
                            .filter(t -> !wanted.contains(t) && !Selection.isOfMirrorMaker(t, null))
                            .toList());
        }
        return all.stream().filter(wanted::contains).toList();
    }

    private List<String> groups() {
        if (scope.skipped().contains(Scope.Part.GROUPS)) {
            return List.of();
        }
        leftOut("share groups", new Groups(source).shareGroups());
        List<String> all = new Groups(source).names();
        List<String> chosen = Selection.of("group", scope.groups(), all);
        if (chosen.size() < all.size()) {
            leftOut("by --group", List.of(Finding.number(all.size() - chosen.size(), "group")));
        }
        return chosen;
    }

    private List<String> groupsOfTarget(List<String> chosen) {
        if (scope.skipped().contains(Scope.Part.GROUPS)) {
            return List.of();
        }
        var shared =
                new Groups(target).names().stream().collect(Collectors.partitioningBy(Set.copyOf(chosen)::contains));
        if (scope.groups() == null) {
            leftOut("groups only on the target", requireNonNull(shared.get(false)));
        }
        return requireNonNull(shared.get(true));
    }

    private List<AclBinding> lackingAcls() {
        if (scope.skipped().contains(Scope.Part.ACLS)) {
            return List.of();
        }
        if (!scope.prefix().isEmpty()) {
            leftOut("by --prefix", List.of(Scope.Part.ACLS));
            return List.of();
        }
        Set<AclBinding> wanted = source.acls().orElse(Set.of());
        Set<AclBinding> found = target.acls().orElse(Set.of());
        leftOut(
                "ACLs only on the target",
                found.stream()
                        .filter(acl -> !wanted.contains(acl))
                        .map(Survey::words)
                        .toList());
        var lacking = wanted.stream()
                .filter(acl -> !found.contains(acl))
                .sorted(Comparator.comparing(Survey::words))
                .toList();
        lacking.forEach(acl -> general.add(new Finding(Kind.ACL, words(acl), "not on the target")));
        return lacking;
    }

    private static String words(AclBinding acl) {
        return "%s %s from %s %s %s:%s:%s"
                .formatted(
                        acl.entry().permissionType(),
                        acl.entry().principal(),
                        acl.entry().host(),
                        acl.entry().operation(),
                        acl.pattern().resourceType(),
                        acl.pattern().patternType(),
                        acl.pattern().name());
    }

    private Collection<Compared> compare(Queue<PartitionPair> pairs) throws InterruptedException, ExecutionException {
        Instant deadline = Instant.now().plus(scope.patience());
        var compared = new ConcurrentLinkedQueue<Compared>();
        Callable<Boolean> work = () -> {
            try (var reader = new PairReader(source, target, scope, deadline)) {
                for (var pair = pairs.poll(); pair != null; pair = pairs.poll()) {
                    compared.add(reader.compare(pair));
                }
            }
            return true;
        };
        try (var threads = Executors.newCachedThreadPool()) {
            for (var done : threads.invokeAll(Collections.nCopies(Math.min(scope.threads(), pairs.size()), work))) {
                done.get();
            }
        }
        return compared;
    }

    private Outcome.Topic topic(String name, Stock from, Stock to, List<Compared> partitions) {
        var findings = new ArrayList<Finding>();
        var lacking = new TreeMap<String, String>();
        Settings wanted = requireNonNull(from.settings.get(name));
        Settings found = to.settings.get(copy(name));
        if (found == null) {
            findings.add(new Finding(Kind.TOPIC, name, "the target has no topic " + copy(name)));
        } else if (from.partitions(name) != to.partitions(copy(name))) {
            findings.add(new Finding(
                    Kind.TOPIC,
                    name,
                    "%s on the source, %d on the target"
                            .formatted(Finding.number(from.partitions(name), "partition"), to.partitions(copy(name)))));
        }
        if (found != null && !scope.skipped().contains(Scope.Part.SETTINGS)) {
            lacking.putAll(wanted.lackingIn(found, scope.ignoredSettings()));
            lacking.forEach((key, value) -> findings.add(new Finding(
                    Kind.SETTING,
                    name,
                    "%s is %s on the source, %s on the target"
                            .formatted(key, value, found.values().get(key)))));
            List<String> unknown = wanted.withoutCounterpartIn(found);
            if (!unknown.isEmpty()) {
                findings.add(new Finding(
                        Kind.LEFT_OUT, name, "settings that only one side knows: " + String.join(", ", unknown)));
            }
        }
        return new Outcome.Topic(name, copy(name), lacking, findings, partitions);
    }

    private String copy(String topic) {
        return scope.prefix() + topic;
    }

    private void leftOut(String subject, Collection<?> things) {
        if (!things.isEmpty()) {
            general.add(new Finding(
                    Kind.LEFT_OUT,
                    subject,
                    things.stream().map(Object::toString).sorted().collect(Collectors.joining(", "))));
        }
    }
}
