package io.odradek.tools.mirror;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** A MirrorMaker configuration, with the checks and adjustments that are applied before MirrorMaker starts. Pure. */
record MirrorSettings(Properties file) {
    private static final String EXCLUDE = "config.properties.exclude";

    /**
     * The topic configs that MirrorMaker excludes by default, plus those that Kafka 4 has removed: a single unknown key
     * makes topic creation fail. So does tiering if the target has no object store, and switching it off on the source
     * must not delete the target's remote records. Schema validation would stop the mirror at the first record that
     * predates it, or whose schema the target does not have yet.
     */
    private static final String EXCLUDED = String.join(
            ",",
            "follower.replication.throttled.replicas",
            "leader.replication.throttled.replicas",
            "message.timestamp.difference.max.ms",
            "message.timestamp.type",
            "unclean.leader.election.enable",
            "min.insync.replicas",
            "min.insync.racks.*",
            "leaders.preference",
            "message.format.version",
            "message.downconversion.enable",
            "remote.storage.enable",
            "remote.log.copy.disable",
            "remote.log.delete.on.disable",
            "remote.copy.max.age.ms",
            "confluent.(key|value).schema.validation",
            "confluent.(key|value).subject.name.strategy",
            "confluent.schema.validation.context.name",
            "schema.validation..*");

    List<String> clusters() {
        return Arrays.stream(file.getProperty("clusters", "").split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** The enabled flows. */
    List<MirrorFlow> flows() {
        return clusters().stream()
                .flatMap(source -> clusters().stream().map(target -> new MirrorFlow(source, target)))
                .filter(flow -> first(flow + ".enabled").equalsIgnoreCase("true"))
                .toList();
    }

    /** The reason why MirrorMaker must not start with this configuration, if any. */
    Optional<String> validationError() {
        if (clusters().size() < 2) {
            return Optional.of("clusters must list at least two clusters, such as: clusters = A, B");
        }
        for (String cluster : clusters()) {
            if (client(cluster).getProperty("bootstrap.servers", "").isBlank()) {
                return Optional.of("%s.bootstrap.servers is not set; set it to the addresses of that cluster's brokers"
                        .formatted(cluster));
            }
        }
        return flows().stream()
                .filter(flow -> flows().contains(flow.reverse()) && keepsNames(flow) && keepsNames(flow.reverse()))
                .filter(flow -> Stream.of("topics", "topics.exclude")
                        .allMatch(key -> of(flow, key).equals(of(flow.reverse(), key))))
                .findFirst()
                .map(flow -> ("%s and %s would copy the same records back and forth forever under"
                                + " IdentityReplicationPolicy; enable only one")
                        .formatted(flow, flow.reverse()));
    }

    List<String> warnings() {
        if (flows().isEmpty()) {
            return List.of("no flow is enabled, so no topic is copied; set %s.enabled = true"
                    .formatted(new MirrorFlow(clusters().get(0), clusters().get(1))));
        }
        return flows().stream()
                .map(MirrorFlow::source)
                .distinct()
                .filter(source -> file.stringPropertyNames().stream()
                        .noneMatch(key -> key.endsWith("isolation.level") && key.startsWith(source)))
                .map(
                        "records of aborted transactions are copied as if committed, unless %s.consumer.isolation.level = read_committed"
                                ::formatted)
                .toList();
    }

    /**
     * Whether the flow keeps topic names, and stores its offsets in the topic that {@link MirrorResumption} writes to.
     */
    boolean isResumable(MirrorFlow flow) {
        return keepsNames(flow)
                && file.stringPropertyNames().stream().noneMatch(key -> key.endsWith("offset.storage.topic"));
    }

    /** The admin client configuration for that cluster. */
    Properties client(String cluster) {
        var client = new Properties();
        for (String prefix : List.of("", cluster + ".", cluster + ".admin.")) {
            file.stringPropertyNames().stream()
                    .filter(key -> key.startsWith(prefix))
                    .forEach(key -> client.setProperty(key.substring(prefix.length()), file.getProperty(key)));
        }
        return client;
    }

    /** The same settings with gzip in place of zstd, which brokers and consumers before Kafka 2.1 lack. */
    MirrorSettings withoutZstd() {
        var changed = new Properties();
        file.stringPropertyNames()
                .forEach(key -> changed.setProperty(
                        key,
                        key.endsWith(".compression.type") && first(key).equals("zstd")
                                ? "gzip"
                                : file.getProperty(key)));
        return new MirrorSettings(changed);
    }

    /** The file as it is passed to MirrorMaker: in ASCII, whatever its original encoding. */
    String text() throws IOException {
        var all = new Properties();
        all.setProperty(EXCLUDE, file.getProperty("config.properties.blacklist", EXCLUDED));
        // MirrorMaker parses "true " with a trailing space as false.
        file.forEach((key, value) -> all.put(
                key, key.toString().endsWith("enabled") ? value.toString().strip() : value));
        for (MirrorFlow flow : flows()) {
            if (of(flow, "raise.max.message.bytes.enabled").equalsIgnoreCase("true")) {
                String key = flow.target() + ".producer.interceptor.classes";
                all.setProperty(
                        key, (first(key).isEmpty() ? "" : first(key) + ",") + SizeLimitInterceptor.class.getName());
            }
        }
        var bytes = new ByteArrayOutputStream();
        all.store(bytes, null);
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }

    private boolean keepsNames(MirrorFlow flow) {
        return of(flow, "replication.policy.class").endsWith(".IdentityReplicationPolicy");
    }

    private String of(MirrorFlow flow, String key) {
        String value = first(flow + "." + key, key);
        return value.isEmpty() && key.equals("topics") ? ".*" : value;
    }

    private String first(String... keys) {
        return Arrays.stream(keys)
                .map(file::getProperty)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("")
                .strip();
    }
}
