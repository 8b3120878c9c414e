package io.odradek.controller.image.config;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.config.BrokerKeys;
import io.odradek.config.RackKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigText;
import io.odradek.config.key.ResourceKey;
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
 * Resolves effective config values on a node, in this order: the topic's or group's own value, the per-broker dynamic
 * config, the cluster-wide dynamic default, {@code server.properties}, the built-in default. Another version may have stored
 * an invalid value. That counts as absent, unless the next value could then delete records that it was meant to keep.
 * Thread-safe: it only reads immutable images.
 */
public final class TopicConfigs {
    private final Map<String, String> staticConfigs;
    private final @Nullable ConfigResource broker;

    /**
     * A value of a config from one source.
     *
     * @param text in the topic config's unit
     * @param usable false if the value is invalid or does not apply
     */
    public record Candidate(String name, String text, ConfigSource source, boolean usable) {}

    private TopicConfigs(Map<String, String> staticConfigs, @Nullable ConfigResource broker) {
        this.staticConfigs = staticConfigs;
        this.broker = broker;
    }

    /**
     * @param staticConfigs the contents of {@code server.properties}
     */
    public static TopicConfigs ofBroker(Map<String, String> staticConfigs, int brokerId) {
        return new TopicConfigs(staticConfigs, ConfigResource.broker(brokerId));
    }

    /** A resolver for controllers, which ignore per-broker dynamic configs, and static rack rules, which leaders might not know. */
    public static TopicConfigs ofController(Map<String, String> staticConfigs) {
        return new TopicConfigs(staticConfigs, null);
    }

    /** The effective value of {@code key} for {@code topic} in {@code image}. */
    public <T> T effective(ClusterImage image, String topic, ResourceKey<T> key) {
        return key.key().parse(effectiveCandidate(image, topic, key).text());
    }

    public IsrRequirement isrRequirement(ClusterImage image, String topic) {
        return new IsrRequirement(
                effective(image, topic, TopicKeys.MIN_INSYNC), effective(image, topic, TopicKeys.MIN_INSYNC_RACKS));
    }

    /** The size at which segments of {@code topic} are rolled. */
    public int segmentBytes(ClusterImage image, String topic) {
        return usable(image, topic, TopicKeys.INTERNAL_SEGMENT_BYTES)
                .map(own -> TopicKeys.INTERNAL_SEGMENT_BYTES.key().parse(own.text()))
                .orElseGet(() -> effective(image, topic, TopicKeys.SEGMENT_BYTES));
    }

    /** The effective value together with its source. */
    public Candidate effectiveCandidate(ClusterImage image, String topic, ResourceKey<?> key) {
        return usable(image, topic, key).orElseThrow();
    }

    private Optional<Candidate> usable(ClusterImage image, String topic, ResourceKey<?> key) {
        return resolve(image, ConfigResource.topic(topic), key)
                .filter(Candidate::usable)
                .findFirst();
    }

    /** Every value of {@code key} for {@code resource}, in order of precedence. */
    public List<Candidate> candidates(ClusterImage image, ConfigResource resource, ResourceKey<?> key) {
        return resolve(image, resource, key).toList();
    }

    /** All declared broker keys, and those with a listener prefix that are set for this broker. */
    public Map<String, ConfigKey<?>> brokerKeys(ClusterImage image) {
        Map<String, ConfigKey<?>> keys = new TreeMap<>(BrokerKeys.all());
        keys.values().removeIf(key -> key.is(ConfigKey.Trait.LISTED_WHEN_SET));
        Stream.concat(Stream.of(staticConfigs), dynamicSources().stream().map(image::configsOf))
                .flatMap(layer -> layer.keySet().stream())
                .forEach(name -> keys.computeIfAbsent(name, BrokerKeys::find));
        return keys;
    }

    /** Whether {@code delta} may change an effective config of this broker. */
    public boolean changedForThisBroker(ImageDelta delta) {
        return dynamicSources().stream().anyMatch(delta.configs()::contains);
    }

    /** The effective value of {@code key} for this broker in {@code image}. */
    public <T> T ofThisBroker(ClusterImage image, ConfigKey<T> key) {
        for (Candidate candidate : candidates(image, key)) {
            if (candidate.usable()) {
                return key.parse(candidate.text());
            }
        }
        return key.byDefault();
    }

    /**
     * Every value of {@code key} for this broker, in order of precedence. A dynamic value applies only to a key that
     * can be changed at run time.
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

    /** Evaluated lazily, in order of precedence. */
    private Stream<Candidate> resolve(ClusterImage image, ConfigResource resource, ResourceKey<?> key) {
        ConfigSource ownSource = ConfigSource.ofOwn(resource.type());
        Stream<Candidate> own = Stream.ofNullable(image.configsOf(resource).get(key.name()))
                .map(text -> ConfigText.trim(text))
                .map(text -> candidate(key, key.name(), text, ownSource));
        Stream<Candidate> dynamic =
                dynamicSources().stream().flatMap(layer -> synonyms(image.configsOf(layer), key, source(layer)));
        boolean hasStatic = broker != null || !RackKeys.isRule(key.name());
        Stream<Candidate> staticAndDefault = Stream.concat(
                synonyms(hasStatic ? staticConfigs : Map.of(), key, ConfigSource.STATIC_BROKER),
                Stream.ofNullable(key.key().defaultText())
                        .map(text -> candidate(key, key.defaultName(), text, ConfigSource.DEFAULT)));
        return Stream.concat(own, Stream.concat(dynamic, staticAndDefault)).flatMap(found -> withSafeValue(key, found));
    }

    private static Stream<Candidate> withSafeValue(ResourceKey<?> key, Candidate found) {
        Optional<String> safe = found.usable() ? Optional.empty() : TopicKeys.valueThatKeepsRecords(key);
        return safe.map(text -> Stream.of(found, new Candidate(found.name(), text, found.source(), true)))
                .orElseGet(() -> Stream.of(found));
    }

    /** The values of the broker synonyms of {@code key} in one source. */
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
