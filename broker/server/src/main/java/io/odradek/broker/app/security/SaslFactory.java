package io.odradek.broker.app.security;

import io.odradek.broker.sasl.BlockingAuthExecutor;
import io.odradek.broker.sasl.DelegationTokenCredentials;
import io.odradek.broker.sasl.LoginSettings;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.sasl.SaslMechanism;
import io.odradek.broker.sasl.config.SaslConfigurer;
import io.odradek.broker.sasl.config.SaslRuntime;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.log.io.Disk;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Creates the SASL server mechanisms and client logins of any listener, and owns their threads, which start on first
 * use. The methods delegate to {@link SaslConfigurer} and may block, so call them only at startup.
 */
public final class SaslFactory implements AutoCloseable {
    private static final int THREADS = 4;
    private static final int QUEUED_MAX = 1024;
    private static final long STEP_TIMEOUT_MS = 10_000;

    private final ThreadPoolExecutor serverPool = pool("odradek-sasl-server-");
    private final ThreadPoolExecutor clientPool = pool("odradek-sasl-client-");
    private final ExecutorService mirrorLogins = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("odradek-mirror-login-", 0).factory());
    private final List<Thread> refreshers = new CopyOnWriteArrayList<>();
    private final SaslConfigurer sasl;

    /** @param random thread-safe */
    public SaslFactory(BrokerConfig config, NodeTopology plan, RandomGenerator random, Disk disk) {
        sasl = new SaslConfigurer(
                config,
                plan,
                new SaslRuntime(
                        random,
                        disk,
                        new BlockingAuthExecutor(serverPool, STEP_TIMEOUT_MS),
                        new BlockingAuthExecutor(clientPool, STEP_TIMEOUT_MS),
                        (name, loop) ->
                                refreshers.add(Thread.ofVirtual().name(name).start(loop))));
    }

    private static ThreadPoolExecutor pool(String name) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(QUEUED_MAX),
                Thread.ofPlatform().name(name, 0).daemon(true).factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    public LoginSettings settings(
            String listener, Supplier<Map<ScramUser, ScramCredential>> credentials, DelegationTokenCredentials tokens) {
        return sasl.settings(listener, credentials, tokens);
    }

    List<SaslMechanism> mechanisms(
            String listener, Supplier<Map<ScramUser, ScramCredential>> credentials, DelegationTokenCredentials tokens) {
        return sasl.mechanisms(listener, credentials, tokens);
    }

    int failureDelayMs(String listener) {
        return sasl.failureDelayMs(listener);
    }

    int receiveBytesMax(String listener) {
        return sasl.receiveBytesMax(listener);
    }

    public @Nullable SaslLogin interBrokerLogin() {
        return sasl.login();
    }

    @Nullable
    SaslLogin controllerLogin() {
        return sasl.controllerLogin();
    }

    SaslLogin login(String listener, String mechanism) {
        return sasl.login(listener, mechanism);
    }

    /** Runs the logins of mirrors. An identity provider that hangs delays neither other mirrors nor this node's own logins. */
    public Executor mirrorLogins() {
        return mirrorLogins;
    }

    @Override
    public void close() {
        mirrorLogins.shutdownNow();
        refreshers.forEach(Thread::interrupt);
        serverPool.shutdownNow();
        clientPool.shutdownNow();
    }
}
