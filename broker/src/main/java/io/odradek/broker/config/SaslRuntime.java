package io.odradek.broker.config;

import io.odradek.broker.security.BlockingAuthExecutor;
import io.odradek.log.io.Disk;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/**
 * What SASL mechanisms need from their node.
 *
 * @param random thread-safe
 * @param accepting for the server side
 * @param connecting for the client side, so that a flood of clients does not delay this node's own logins
 * @param background starts a named loop, and interrupts it when the node stops
 */
public record SaslRuntime(
        RandomGenerator random,
        Disk disk,
        BlockingAuthExecutor accepting,
        BlockingAuthExecutor connecting,
        BiConsumer<String, Runnable> background) {}
