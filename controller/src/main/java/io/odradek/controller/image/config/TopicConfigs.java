package io.odradek.controller.image.config;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageDelta;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Configs as they take effect on a node: a topic's or group's own value, else the broker's dynamic
 * one, else the cluster's dynamic default, else what {@code server.properties} says, else the
 * default. A value that cannot be used counts as absent: another version may have written it.
 * Thread-safe: reads images, which never change.
 */
public final class TopicConfigs {
    private final Map<String, String> staticConfigs;
    private final @Nullable ConfigResource broker;

    /**
     * One of the places that give a config a value.
     *
     * @param text in the topic config's unit
     * @param usable whether it counts
     */
    public record Candidate(String name, String text, ConfigSource source, boolean usable) {}

    private TopicConfigs(Map<String, String> staticConfigs, @Nullable ConfigResource broker) {
        this.staticConfigs = staticConfigs;
        this.broker = broker;
    }

    /**
     * @param staticConfigs what {@code server.properties} says
     */
    public static TopicConfigs ofBroker(Map<String, String> staticConfigs, int brokerId) {
        return new TopicConfigs(staticConfigs, ConfigResource.broker(brokerId));
    }

    /** As controllers go by them, who know no single broker's. */
    public static TopicConfigs ofController(Map<String, String> staticConfigs) {
        return new TopicConfigs(staticConfigs, null);
    }

    /** What {@code key} means for {@code topic} as of {@code image}. */
    public <T> T effective(ClusterImage image, String topic, ResourceKey<T> key) {
        return key.key().parse(effectiveCandidate(image, topic, key).text());
    }

    /** The size at which segments of {@code topic} are closed. */
    public int segmentBytes(ClusterImage image, String topic) {
        return usable(image, topic, TopicKeys.INTERNAL_SEGMENT_BYTES)
                .map(own -> TopicKeys.INTERNAL_SEGMENT_BYTES.key().parse(own.text()))
                .orElseGet(() -> effective(image, topic, TopicKeys.SEGMENT_BYTES));
    }

    /** Where that comes from. */
    public Candidate effectiveCandidate(ClusterImage image, String topic, ResourceKey<?> key) {
        return usable(image, topic, key).orElseThrow();
    }

    private Optional<Candidate> usable(ClusterImage image, String topic, ResourceKey<?> key) {
        return resolve(image, ConfigResource.topic(topic), key)
                .filter(Candidate::usable)
                .findFirst();
    }

    /** Every place that gives {@code key} a value for {@code resource}, the telling first. */
    public List<Candidate> candidates(ClusterImage image, ConfigResource resource, ResourceKey<?> key) {
        return resolve(image, resource, key).toList();
    }

    /** All declared broker keys, and those with a listener prefix that are set for this broker. */
    public Map<String, ConfigKey<?>> brokerKeys(ClusterImage image) {
        Map<String, ConfigKey<?>> keys = new TreeMap<>(BrokerKeys.all());
        Stream.concat(Stream.of(staticConfigs), dynamicSources().stream().map(image::configsOf))
                .flatMap(layer -> layer.keySet().stream())
                .forEach(name -> keys.computeIfAbsent(name, BrokerKeys::find));
        return keys;
    }

    /** Whether {@code delta} may change what a key means for this broker. */
    public boolean changedForThisBroker(ImageDelta delta) {
        return dynamicSources().stream().anyMatch(delta.configs()::contains);
    }

    /** What {@code key} means for this broker as of {@code image}. */
    public <T> T ofThisBroker(ClusterImage image, ConfigKey<T> key) {
        for (Candidate candidate : candidates(image, key)) {
            if (candidate.usable()) {
                return key.parse(candidate.text());
            }
        }
        return key.byDefault();
    }

    /**
     * Every place that gives {@code key} a value for this broker, the telling first. A dynamic
     * value counts only where a running broker follows it.
     */
    public List<Candidate> candidates(ClusterImage image, ConfigKey<?> key) {
        List<Candidate> found = new ArrayList<>(2);
        for (ConfigResource layer : dynamicSources()) {
            add(found, key, image.configsOf(layer).get(key.name()), source(layer), !key.readOnly());
        }
        add(found, key, staticConfigs.get(key.name()), ConfigSource.STATIC_BROKER, true);
        add(found, key, key.defaultText(), ConfigSource.DEFAULT, true);
        return found;
    }

    private static void add(
            List<Candidate> found, ConfigKey<?> key, @Nullable String text, ConfigSource source, boolean applies) {
        if (text != null) {
            found.add(new Candidate(
                    key.name(), text, source, applies && key.problem(text).isEmpty()));
        }
    }

    private ConfigSource source(ConfigResource layer) {
        return layer.equals(broker) ? ConfigSource.DYNAMIC_BROKER : ConfigSource.DYNAMIC_DEFAULT_BROKER;
    }

    private List<ConfigResource> dynamicSources() {
        return broker == null
                ? List.of(ConfigResource.brokerDefault())
                : List.of(broker, ConfigResource.brokerDefault());
    }

    /** Looked at one after the other, as far as somebody asks. */
    private Stream<Candidate> resolve(ClusterImage image, ConfigResource resource, ResourceKey<?> key) {
        ConfigSource ownSource = ConfigSource.ofOwn(resource.type());
        Stream<Candidate> own = Stream.ofNullable(image.configsOf(resource).get(key.name()))
                .map(text -> ConfigText.trim(text))
                .map(text -> candidate(key, key.name(), text, ownSource));
        Stream<Candidate> dynamic =
                dynamicSources().stream().flatMap(layer -> synonyms(image.configsOf(layer), key, source(layer)));
        Stream<Candidate> staticAndDefault = Stream.concat(
                synonyms(staticConfigs, key, ConfigSource.STATIC_BROKER),
                Stream.ofNullable(key.key().defaultText())
                        .map(text -> candidate(key, key.defaultName(), text, ConfigSource.DEFAULT)));
        return Stream.concat(own, Stream.concat(dynamic, staticAndDefault));
    }

    /** What the broker keys behind {@code key} say in one place. */
    private static Stream<Candidate> synonyms(Map<String, String> layer, ResourceKey<?> key, ConfigSource source) {
        return key.synonyms().stream()
                .filter(synonym -> layer.containsKey(synonym.key().name()))
                .map(synonym -> candidate(
                        key,
                        synonym.key().name(),
                        synonym.convert(
                                Objects.requireNonNull(layer.get(synonym.key().name()))),
                        source));
    }

    private static Candidate candidate(ResourceKey<?> key, String name, String text, ConfigSource source) {
        return new Candidate(name, text, source, key.key().problem(text).isEmpty());
    }
}
