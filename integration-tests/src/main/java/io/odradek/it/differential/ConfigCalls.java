package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/** Requests for topic and group configs, ACLs and client quotas. */
record ConfigCalls(Session session, Topics topics) {
    static final int TOPIC = 2;
    static final int GROUP = 32;
    static final List<Struct> VALID_TOPIC_CONFIGS = configs(
            "cleanup.policy=compact",
            "cleanup.policy=compact,delete",
            "compression.type=gzip",
            "compression.type=zstd",
            "compression.type=uncompressed",
            "max.message.bytes=250",
            "max.decompressed.message.bytes=250",
            "message.timestamp.type=LogAppendTime",
            "message.timestamp.before.max.ms=1000",
            "min.insync.replicas=2",
            "retention.ms=86400000");
    private static final List<Struct> INVALID_CONFIGS =
            configs("cleanup.policy=never", "retention.ms=soon", "min.insync.replicas=0", "no.such.key=1");
    private static final List<Struct> GROUP_CONFIGS = configs(
            "consumer.heartbeat.interval.ms=6000",
            "consumer.session.timeout.ms=1",
            "share.heartbeat.interval.ms=7000",
            "streams.heartbeat.interval.ms=8000",
            "share.auto.offset.reset=never",
            "no.such.key=1");

    private static List<Struct> configs(String... settings) {
        return Stream.of(settings)
                .map(it -> it.split("="))
                .map(it -> struct("name", it[0], "value", it[1]))
                .toList();
    }

    static Struct topicConfig(Dice dice) {
        Struct config = dice.among(dice.oneIn(6) ? INVALID_CONFIGS : VALID_TOPIC_CONFIGS);
        return dice.mostly(config, config.with("value", null));
    }

    private Struct resource(Dice dice, boolean group) {
        return struct(
                "resourceType",
                group ? GROUP : TOPIC,
                "resourceName",
                dice.mostly(group ? session.group() : topics.usual(dice), ""));
    }

    void alter(Dice dice) {
        boolean group = dice.oneIn(4);
        ApiKeys api = dice.oneIn(4) ? ApiKeys.ALTER_CONFIGS : ApiKeys.INCREMENTAL_ALTER_CONFIGS;
        List<Struct> configs = dice.some(() -> group ? dice.among(GROUP_CONFIGS) : topicConfig(dice)).stream()
                .map(it -> api == ApiKeys.ALTER_CONFIGS
                        ? it
                        : it.with("configOperation", dice.oneIn(3) ? dice.below(4) : 0))
                .toList();
        session.sendChange(
                api,
                dice.version(api),
                struct(
                        "validateOnly",
                        dice.rarely(),
                        "resources",
                        resource(dice, group).with("configs", configs)));
    }

    void describe(Dice dice) {
        boolean group = dice.oneIn(4);
        List<String> keys = (group ? GROUP_CONFIGS : VALID_TOPIC_CONFIGS)
                .stream().map(it -> it.text("name")).distinct().toList();
        session.send(
                ApiKeys.DESCRIBE_CONFIGS,
                dice,
                struct(
                        "includeSynonyms",
                        dice.oneIn(2),
                        "resources",
                        resource(dice, group).with("configurationKeys", dice.oneIn(4) ? null : keys)));
    }

    /** The numbers are the protocol's codes of resource types, pattern types, operations and permissions; 1 is ANY. */
    void acls(Dice dice) {
        String principal = "User:" + session.name("user");
        Struct filter = struct(
                "resourceTypeFilter",
                dice.oneOf(1, 1, 2, 3),
                "resourceNameFilter",
                dice.oneIn(2) ? null : topics.usual(dice),
                "patternTypeFilter",
                dice.oneOf(1, 1, 2, 3, 4),
                "principalFilter",
                principal,
                "hostFilter",
                dice.oneIn(4) ? "*" : null,
                "operation",
                dice.oneOf(1, 1, 2, 3),
                "permissionType",
                dice.oneOf(1, 1, 3));
        switch (dice.below(4)) {
            case 0 -> session.send(ApiKeys.DESCRIBE_ACLS, dice, filter);
            case 1 ->
                session.sendChange(ApiKeys.DELETE_ACLS, dice.version(ApiKeys.DELETE_ACLS), struct("filters", filter));
            default ->
                session.sendChange(
                        ApiKeys.CREATE_ACLS,
                        dice.version(ApiKeys.CREATE_ACLS),
                        struct(
                                "creations",
                                dice.some(() -> struct(
                                        "resourceType",
                                        dice.mostly(2, 3, 4),
                                        "resourceName",
                                        dice.mostly(topics.usual(dice), "", session.name("")),
                                        "resourcePatternType",
                                        dice.oneOf(3, 4),
                                        "principal",
                                        dice.mostly(principal, "untyped"),
                                        "host",
                                        "*",
                                        "operation",
                                        dice.oneOf(2, 3, 4),
                                        "permissionType",
                                        dice.oneOf(2, 3)))));
        }
    }

    void quotas(Dice dice) {
        String user = session.name("user");
        String type = dice.mostly("user", "client-id", "planet");
        if (dice.oneIn(2)) {
            session.send(
                    ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                    dice,
                    struct(
                            "strict",
                            dice.oneIn(2),
                            "components",
                            struct("entityType", type, "matchType", dice.mostly(0, 1, 5), "match", user)));
            return;
        }
        Struct entity = struct("entityType", type, "entityName", user);
        session.sendChange(
                ApiKeys.ALTER_CLIENT_QUOTAS,
                dice.version(ApiKeys.ALTER_CLIENT_QUOTAS),
                struct(
                        "validateOnly",
                        dice.rarely(),
                        "entries",
                        struct(
                                "entity",
                                type.equals("user") && dice.oneIn(3)
                                        ? List.of(entity, struct("entityType", "client-id", "entityName", null))
                                        : entity,
                                "ops",
                                dice.some(() -> struct(
                                        "key",
                                        dice.mostly(
                                                dice.oneOf(
                                                        "producer_byte_rate",
                                                        "consumer_byte_rate",
                                                        "request_percentage"),
                                                "connection_creation_rate",
                                                "speed"),
                                        "value",
                                        dice.mostly(1000.0, 0.0, -1.0, 1.5),
                                        "remove",
                                        dice.oneIn(4))))));
    }
}
