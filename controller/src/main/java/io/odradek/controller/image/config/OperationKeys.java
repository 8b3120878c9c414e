package io.odradek.controller.image.config;

import static io.odradek.controller.image.config.ConfigKey.ofBoolean;
import static io.odradek.controller.image.config.ConfigKey.ofInt;
import static io.odradek.controller.image.config.ConfigKey.ofLong;
import static io.odradek.controller.image.config.ConfigKey.ofString;

import java.util.List;

/** What a node does for those who run it: the console, balancing, the metrics of clients. */
public final class OperationKeys {
    private OperationKeys() {}

    public static final ConfigKey<String> CONSOLE_LISTENER = ofString(
            "console.listener",
            "",
            "Odradek's own: host:port or https://host:port of this node's web console; empty: none. Beyond loopback, users sign in by a SASL listener's passwords.");

    public static final ConfigKey<String> CONSOLE_CLIENT = ofString(
            "console.client.config",
            "",
            "Odradek's own: a file of client settings, as for --command-config, over those by which the console reaches the cluster.");

    public static final ConfigKey<Boolean> BALANCE = ofBoolean(
            "balance.continuous",
            false,
            "Odradek's own: whether this broker does what kafka-balance.sh --continuous does, while it is the unfenced one with the lowest id.");

    public static final ConfigKey<Long> BALANCE_INTERVAL_MS = ofLong(
            "balance.interval.ms",
            300_000,
            1_000,
            "Odradek's own: the pause between two rounds of balance.continuous.");

    public static final ConfigKey<Long> BALANCE_THROTTLE = ofLong(
            "balance.throttle.bytes.per.second",
            10 << 20,
            1_000,
            "Odradek's own: how fast each broker copies replicas for balance.continuous.");

    public static final ConfigKey<Integer> BALANCE_TOLERANCE = ofInt(
            "balance.tolerance.percent",
            10,
            1,
            100,
            "Odradek's own: how far a broker may be from the mean before balance.continuous moves anything.");

    public static final ConfigKey<String> BALANCE_CLIENT = ofString(
            "balance.client.config",
            "",
            "Odradek's own: a file of client settings, as for --command-config, with the user as whom balance.continuous acts.");

    public static final ConfigKey<Integer> TELEMETRY_BYTES =
            ofInt("telemetry.max.bytes", 1 << 20, 1, "Size of the metrics that a client may push at once (KIP-714).");

    static final List<ConfigKey<?>> ALL = List.of(
            CONSOLE_LISTENER,
            CONSOLE_CLIENT,
            BALANCE,
            BALANCE_INTERVAL_MS,
            BALANCE_THROTTLE,
            BALANCE_TOLERANCE,
            BALANCE_CLIENT,
            TELEMETRY_BYTES);
}
