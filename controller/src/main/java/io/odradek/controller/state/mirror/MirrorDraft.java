package io.odradek.controller.state.mirror;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.mirror.MirrorRecord;
import io.odradek.wire.control.mirror.MirrorResult;
import io.odradek.wire.control.mirror.TopicRef;
import io.odradek.wire.control.mirror.TopicRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The records and the result of one command for one mirror, with the resulting image. Confined to its decision. */
final class MirrorDraft {
    private static final int RULES_MAX = 100;

    private final CommandContext context;
    private final String name;
    private final DraftBatch batch;
    private final MirrorResult.Builder result = MirrorResult.newBuilder();

    MirrorDraft(CommandContext context, String name) {
        this.context = context;
        this.name = name;
        this.batch = new DraftBatch(context.image());
    }

    /** The state before the command. */
    CommandContext context() {
        return context;
    }

    String name() {
        return name;
    }

    ClusterImage image() {
        return batch.image();
    }

    MirrorRecord mirror() throws ItemRejectedException {
        @Nullable MirrorRecord mirror = image().mirrors().mirrors().get(name);
        if (mirror == null) {
            throw new ItemRejectedException(ErrorCode.RESOURCE_NOT_FOUND, "Mirror '" + name + "' does not exist.");
        }
        return mirror;
    }

    List<MirrorTopic> topics() {
        return image().mirrors().topicsOf(name);
    }

    /** Empty unless the topic belongs to this mirror. */
    Optional<MirrorTopic> topic(Uuid id) {
        return Optional.ofNullable(image().mirrors().topic(Uuids.fromProto(id)))
                .filter(topic -> topic.mirror().equals(name));
    }

    /** Also empty if the topic was started again since. */
    Optional<MirrorTopic> topic(TopicRef ref) {
        return topic(ref.getTopicId()).filter(topic -> topic.ref().equals(ref));
    }

    TopicImage hosted(MirrorTopic topic) {
        return image().topic(topic.id()).orElseThrow();
    }

    void add(MetadataRecord record) {
        batch.add(record);
    }

    void addAll(List<MetadataRecord> records) {
        batch.addAll(records);
    }

    void set(MirrorRecord mirror) {
        if (!mirror.equals(image().mirrors().mirrors().get(name))) {
            add(MirrorRecords.mirror(name, mirror));
        }
    }

    /** Rules that the new one replaces are dropped. That of a waiting switch replaces none until it has finished. */
    private static List<TopicRule> with(List<TopicRule> before, TopicRule rule) {
        List<TopicRule> rules = new ArrayList<>(before);
        rules.removeIf(old -> rule.getSwitching()
                ? old.equals(rule)
                : rule.getRegex().equals(".*") || old.getRegex().equals(rule.getRegex()));
        rules.add(rule);
        return rules.stream().dropWhile(first -> !first.getInclude()).toList();
    }

    void addRule(TopicRule rule) throws ItemRejectedException {
        List<TopicRule> rules = with(mirror().getRulesList(), rule);
        // A stop must always be possible, so it may exceed the limit, by at most as much.
        if (rules.size() > (rule.getInclude() ? RULES_MAX : 2 * RULES_MAX)) {
            throw invalid("Mirror '%s' has %d topic patterns already: use '.*', which replaces them all."
                    .formatted(name, rules.size() - 1));
        }
        setRules(rules, rule.getInclude());
    }

    /** @param replaced whether the including rules that go are covered by a new one, and not ended by a stop */
    private void setRules(List<TopicRule> rules, boolean replaced) throws ItemRejectedException {
        Stream<String> removed = replaced ? Stream.empty() : includes(mirror().getRulesList()).stream();
        List<String> running = includes(rules);
        List<String> ended = Stream.concat(mirror().getEndedPatternsList().stream(), removed)
                .filter(regex -> !running.contains(regex))
                .distinct()
                .toList();
        set(mirror().toBuilder()
                .clearRules()
                .addAllRules(rules)
                .clearEndedPatterns()
                .addAllEndedPatterns(ended.subList(Math.max(0, ended.size() - RULES_MAX), ended.size()))
                .build());
    }

    private static List<String> includes(List<TopicRule> rules) {
        return rules.stream()
                .filter(TopicRule::getInclude)
                .map(TopicRule::getRegex)
                .toList();
    }

    void cancelSwitches(List<String> regexes) throws ItemRejectedException {
        List<TopicRule> rules = mirror().getRulesList().stream()
                .filter(rule -> !rule.getSwitching() || !regexes.contains(rule.getRegex()))
                .toList();
        set(mirror().toBuilder().clearRules().addAllRules(rules).build());
    }

    /** Makes each rule of a waiting switch an exclusion, in its place among the others. */
    void finishSwitches() throws ItemRejectedException {
        List<TopicRule> rules = mirror().getRulesList();
        if (rules.stream().anyMatch(TopicRule::getSwitching)) {
            List<TopicRule> finished = List.of();
            for (TopicRule rule : rules) {
                finished = with(finished, rule.toBuilder().clearSwitching().build());
            }
            setRules(finished, false);
        }
    }

    /** A failover no longer goes back to the running topics' checkpoints. */
    void dropCut() throws ItemRejectedException {
        if (mirror().getHasCut()) {
            set(mirror().toBuilder().setHasCut(false).build());
            topics().stream()
                    .filter(MirrorTopic::isRunning)
                    .forEach(topic -> add(MirrorRecords.checkpoint(topic.id(), null)));
        }
    }

    void failed(String topic, ApiError error) {
        result.addTopicErrorsBuilder()
                .setTopic(topic)
                .setErrorCode(error.code().code())
                .setMessage(error.message());
    }

    Decision<MirrorResult> decision() {
        return Decision.of(batch.records(), result.build());
    }

    static ItemRejectedException invalid(String message) {
        return new ItemRejectedException(ErrorCode.INVALID_REQUEST, message);
    }
}
