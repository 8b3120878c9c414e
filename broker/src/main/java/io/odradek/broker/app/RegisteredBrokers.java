package io.odradek.broker.app;

import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.config.OwnClient;
import io.odradek.controller.ControllerNode;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.config.OperationKeys;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The way into the cluster for the console of a node that is only a controller. Confined to its gate's monitor. */
final class RegisteredBrokers implements ConsoleGate.Way {
    /** However many visitors come, the controller is asked no more often. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long PATIENCE_MS = 2_000;

    private final BrokerConfig config;
    private final ControllerNode controller;
    private final Map<String, String> given;
    private @Nullable OwnClient known;
    private long askedNanos = System.nanoTime() - FRESH_NANOS;

    RegisteredBrokers(BrokerConfig config, ControllerNode controller) throws StartupException {
        this.config = config;
        this.controller = controller;
        this.given = HostedTools.given(config, OperationKeys.CONSOLE_CLIENT);
    }

    @Override
    public Optional<OwnClient> client() {
        if (System.nanoTime() - askedNanos >= FRESH_NANOS) {
            ClusterImage image = controller
                    .image()
                    .completeOnTimeout(ClusterImage.EMPTY, PATIENCE_MS, TimeUnit.MILLISECONDS)
                    .join();
            known = OwnClient.ofController(config, image.brokers().values(), given)
                    .orElse(known);
            askedNanos = System.nanoTime();
        }
        return Optional.ofNullable(known);
    }
}
