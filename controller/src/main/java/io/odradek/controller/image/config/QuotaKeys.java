package io.odradek.controller.image.config;

import static io.odradek.controller.image.config.ConfigKey.ofInt;

import java.util.List;

/** How clients' quotas are measured; the quotas themselves are set by kafka-configs.sh. */
public final class QuotaKeys {
    private QuotaKeys() {}

    public static final ConfigKey<Integer> WINDOWS = ofInt(
            "quota.window.num",
            11,
            1,
            "Over how many windows a client's quota holds: who took nothing may take all but one of them at once.");
    public static final ConfigKey<Integer> WINDOW_SECONDS =
            ofInt("quota.window.size.seconds", 1, 1, 3600, "Length of a window of quota.window.num.");

    public static final ConfigKey<Integer> CONTROLLER_WINDOWS = ofInt(
            "controller.quota.window.num", 11, 1, "The same for controller_mutation_rate, which controllers measure.");
    public static final ConfigKey<Integer> CONTROLLER_WINDOW_SECONDS = ofInt(
            "controller.quota.window.size.seconds", 1, 1, 3600, "Length of a window of controller.quota.window.num.");

    static final List<ConfigKey<?>> ALL =
            List.of(WINDOWS, WINDOW_SECONDS, CONTROLLER_WINDOWS, CONTROLLER_WINDOW_SECONDS);
}
