package io.odradek.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys of a Kafka client's properties file that are not among the {@link MirrorKeys}. */
public final class ClientFileKeys {
    private ClientFileKeys() {}

    /** A mirror has its own timeouts and retries, reads every batch as it is stored, and neither joins a group nor produces. */
    private static final String OF_CLIENTS = """
            acks allow.auto.create.topics auto.commit.interval.ms auto.include.jmx.reporter auto.offset.reset batch.size
            bootstrap.resolve.timeout.ms buffer.memory buffer.memory.allocation.strategy check.crcs client.dns.lookup client.rack
            compression.gzip.level compression.lz4.level compression.type compression.zstd.level connections.max.idle.ms
            default.api.timeout.ms delivery.timeout.ms enable.auto.commit enable.idempotence enable.metrics.push
            exclude.internal.topics fetch.max.bytes fetch.max.wait.ms fetch.min.bytes group.id group.instance.id group.protocol
            group.remote.assignor heartbeat.interval.ms interceptor.classes internal.throw.on.fetch.stable.offset.unsupported
            isolation.level key.deserializer key.serializer linger.ms max.block.ms max.in.flight.requests.per.connection
            max.partition.fetch.bytes max.poll.interval.ms max.poll.records max.request.size metadata.cluster.check.enable
            metadata.max.age.ms metadata.max.idle.ms metadata.recovery.rebootstrap.trigger.ms metadata.recovery.strategy
            metric.reporters metrics.num.samples metrics.recording.level metrics.sample.window.ms partition.assignment.strategy
            partitioner.adaptive.partitioning.enable partitioner.availability.timeout.ms partitioner.class partitioner.ignore.keys
            partitioner.rack.aware receive.buffer.bytes reconnect.backoff.max.ms reconnect.backoff.ms request.timeout.ms retries
            retry.backoff.max.ms retry.backoff.ms sasl.kerberos.kinit.cmd sasl.login.retry.backoff.max.ms sasl.login.retry.backoff.ms
            send.buffer.bytes session.timeout.ms share.acknowledgement.mode share.acquire.mode socket.connection.setup.timeout.max.ms
            socket.connection.setup.timeout.ms transaction.timeout.ms transaction.two.phase.commit.enable transactional.id
            value.deserializer value.serializer
            """;

    /** Clients declare them too, but only the server that validates a token uses them. */
    private static final String OF_TOKEN_VALIDATION = """
            sasl.oauthbearer.allow.unverified.audience sasl.oauthbearer.allow.unverified.issuer sasl.oauthbearer.clock.skew.seconds
            sasl.oauthbearer.expected.audience sasl.oauthbearer.expected.issuer sasl.oauthbearer.jwks.endpoint.refresh.ms
            sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms sasl.oauthbearer.jwks.endpoint.retry.backoff.ms
            sasl.oauthbearer.jwks.endpoint.url sasl.oauthbearer.scope.claim.name
            """;

    private static final String OF_SERIALIZERS = """
            auto.register.schemas key.subject.name.strategy latest.compatibility.strict normalize.schemas specific.avro.reader
            use.latest.version value.subject.name.strategy
            """;

    private static final Set<String> IGNORED = Stream.of(OF_CLIENTS, OF_TOKEN_VALIDATION, OF_SERIALIZERS)
            .flatMap(names -> Stream.of(names.strip().split("\\s+", -1)))
            .collect(Collectors.toUnmodifiableSet());

    /** The address and the credentials of a schema registry. */
    private static final List<String> IGNORED_PREFIXES = List.of("schema.registry.", "basic.auth.", "bearer.auth.");

    private static final String LIBRDKAFKA_LOGIN =
            "it is librdkafka's key, so put the username and password into sasl.jaas.config instead";

    /** By prefix. Ignoring these would make the mirror connect or log in otherwise than the file says. */
    private static final Map<String, String> REFUSED = Map.of(
            "bootstrap.controllers",
            "a mirror reads from brokers, so set bootstrap.servers instead",
            "config.providers",
            "brokers do not resolve placeholders in a mirror's configs, so write the values themselves",
            "sasl.oauthbearer.assertion.",
            "only the client credentials grant with a secret is built in, so use that, a token file or a login plug-in",
            "sasl.oauthbearer.jwt.validator.class",
            "the source validates the token, so remove the key",
            "sasl.username",
            LIBRDKAFKA_LOGIN,
            "sasl.password",
            LIBRDKAFKA_LOGIN,
            "ssl.ca.location",
            "it is librdkafka's key, so set ssl.truststore.location and ssl.truststore.type=PEM instead");

    /** Whether the key cannot matter to a mirror. It is accepted, but not stored, because its value may be a secret. */
    public static boolean isIgnored(String name) {
        return IGNORED.contains(name) || IGNORED_PREFIXES.stream().anyMatch(name::startsWith);
    }

    /** The message for a key that a mirror can neither honour nor ignore. */
    public static Optional<String> refusal(String name) {
        return REFUSED.entrySet().stream()
                .filter(refused -> name.startsWith(refused.getKey()))
                .map(refused -> "A mirror does not support %s: %s.".formatted(name, refused.getValue()))
                .findAny();
    }
}
