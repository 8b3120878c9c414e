package io.odradek.broker.app.hosted;

import io.odradek.broker.app.startup.StartupException;
import io.odradek.broker.sasl.config.InternalClientConfig;
import io.odradek.config.OperationKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.controller.ControllerNode;
import io.odradek.controller.image.ClusterImage;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the web console's client configuration on a controller-only node, from the brokers registered in the metadata.
 * Thread-safe: synchronized.
 */
public final class ControllerConsoleClientSource implements Supplier<Optional<InternalClientConfig>> {
    /** The controller is queried at most this often, regardless of the number of console requests. */
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long TIMEOUT_MS = 2_000;

    private final BrokerConfig config;
    private final ControllerNode controller;
    private final Map<String, String> overrides;
    private @Nullable InternalClientConfig cached;
    private long refreshedNanos = System.nanoTime() - CACHE_NANOS;

    public ControllerConsoleClientSource(BrokerConfig config, ControllerNode controller) throws StartupException {
        this.config = config;
        this.controller = controller;
        this.overrides = HostedTools.clientOverrides(config, OperationKeys.CONSOLE_CLIENT);
    }

    @Override
    public synchronized Optional<InternalClientConfig> get() {
        if (System.nanoTime() - refreshedNanos >= CACHE_NANOS) {
            ClusterImage image = controller
                    .image()
                    .completeOnTimeout(ClusterImage.EMPTY, TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .join();
            cached = InternalClientConfig.ofController(config, image.brokers().values(), overrides)
                    .orElse(cached);
            refreshedNanos = System.nanoTime();
        }
        return Optional.ofNullable(cached);
    }
}
