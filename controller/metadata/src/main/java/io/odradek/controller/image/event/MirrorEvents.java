package io.odradek.controller.image.event;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistorySubject;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.mirror.MirrorImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorRecord;
import io.odradek.wire.control.mirror.MirrorSecrets;
import io.odradek.wire.control.mirror.TopicOwnership;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The events of cluster mirrors. Checkpoints have none. */
record MirrorEvents(BatchEvents batch) {
    private static final String NONE = "none";

    void derive(List<MetadataRecord> records) {
        Set<String> mirrors = new LinkedHashSet<>();
        Set<UUID> topics = new LinkedHashSet<>();
        for (MetadataRecord record : records) {
            MirrorRecords.mirrorOf(record.getMirror()).ifPresent(mirrors::add);
            MirrorRecords.topicOf(record.getMirror()).ifPresent(topics::add);
        }
        mirrors.forEach(this::mirror);
        topics.forEach(id -> batch.after().topic(id).ifPresent(this::topic));
    }

    private void mirror(String name) {
        MirrorImage before = batch.before().mirrors();
        MirrorImage after = batch.after().mirrors();
        Map<String, String> old = settings(before, name);
        Map<String, String> now = settings(after, name);
        Set<String> changed = new TreeSet<>(old.keySet());
        changed.addAll(now.keySet());
        changed.removeIf(key -> Objects.equals(old.get(key), now.get(key)));
        if (!changed.isEmpty()) {
            batch.add(batch.event(EventKind.MIRROR_CHANGED, HistorySubject.CLUSTER)
                    .change(describe(before, name, changed), describe(after, name, changed)));
        }
    }

    private static Map<String, String> settings(MirrorImage image, String name) {
        Map<String, String> settings = new TreeMap<>(image.configsOf(name));
        @Nullable MirrorRecord record = image.mirrors().get(name);
        if (record != null) {
            settings.put("whole transactions", Boolean.toString(record.getHasCut()));
            settings.put(
                    "topics",
                    record.getRulesList().stream()
                            .map(rule -> (rule.getInclude() ? "" : "not ") + rule.getRegex())
                            .toList()
                            .toString());
        }
        return settings;
    }

    private static String describe(MirrorImage image, String name, Set<String> keys) {
        if (!image.mirrors().containsKey(name)) {
            return NONE;
        }
        Map<String, String> settings = settings(image, name);
        image.secrets()
                .getOrDefault(name, MirrorSecrets.getDefaultInstance())
                .getConfigsMap()
                .keySet()
                .forEach(key -> settings.put(key, "[hidden]"));
        settings.keySet().retainAll(keys);
        return name + " " + settings;
    }

    private void topic(TopicImage topic) {
        @Nullable MirrorTopic old = batch.before().mirrors().topic(topic.id());
        @Nullable MirrorTopic now = batch.after().mirrors().topic(topic.id());
        HistorySubject subject = HistorySubject.topic(topic.name());
        var before = new TopicOwners(batch.before());
        var after = new TopicOwners(batch.after());
        if (before.isFenced(topic.id()) != after.isFenced(topic.id())) {
            batch.add(batch.event(EventKind.MIRROR_STATE_CHANGED, subject)
                    .change(owner(before.of(topic.id())), owner(after.of(topic.id()))));
        }
        if (now == null) {
            return;
        }
        if (old == null || !state(old).equals(state(now))) {
            batch.add(batch.event(EventKind.MIRROR_STATE_CHANGED, subject)
                    .change(old == null ? NONE : state(old), state(now)));
        }
        if (old != null && old.record().getGeneration() == now.record().getGeneration()) {
            new TreeSet<>(now.partitions().keySet()).forEach(index -> partition(subject, index, old, now));
        }
    }

    private void partition(HistorySubject subject, int index, MirrorTopic before, MirrorTopic after) {
        MirrorPartitionRecord old = before.partition(index);
        MirrorPartitionRecord now = after.partition(index);
        if (old.hasFailure() != now.hasFailure()) {
            batch.add(batch.event(EventKind.MIRROR_STATE_CHANGED, subject)
                    .partition(index)
                    .change(
                            old.hasFailure() ? MirrorState.FAILED.name() : state(before),
                            now.hasFailure()
                                    ? MirrorState.FAILED + ": "
                                            + now.getFailure().getMessage()
                                    : state(after)));
        }
        if (old.getDiscardedFrom() != now.getDiscardedFrom() || old.getDiscardedTo() != now.getDiscardedTo()) {
            batch.add(batch.event(EventKind.MIRROR_REWOUND, subject)
                    .partition(index)
                    .change(
                            now.getDiscardedFrom() + " to " + (now.getDiscardedTo() - 1),
                            old.hasRejoin() ? "a failback" : "whole transactions"));
        }
    }

    private static String owner(TopicOwnership ownership) {
        return "owned by cluster " + ownership.getOwner() + " in epoch " + ownership.getEpoch();
    }

    private static String state(MirrorTopic topic) {
        return topic.state() + (topic.record().getForced() ? " by a failover" : "") + " in mirror " + topic.mirror();
    }
}
