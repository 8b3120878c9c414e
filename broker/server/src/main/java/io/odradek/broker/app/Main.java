package io.odradek.broker.app;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.Slf4JLoggerFactory;
import io.odradek.broker.app.logging.AsyncStdout;
import io.odradek.broker.app.logging.DeferredLog4jProvider;
import io.odradek.broker.app.logging.JulLogBridge;
import io.odradek.broker.app.security.PluginLoader;
import io.odradek.broker.app.startup.HostProbe;
import io.odradek.broker.app.startup.StartupException;
import io.odradek.broker.logging.OneLineLogEventFactory;
import io.odradek.broker.metadata.RegistrationRefusedException;
import io.odradek.common.version.BuildInfo;
import io.odradek.config.NodeKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.config.node.ServerArguments;
import io.odradek.wire.plugin.PluginException;
import io.odradek.wire.plugin.Plugins;
import java.security.Security;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The entry point of {@code kafka-server-start.sh}: runs a node until it is signalled to stop. */
public final class Main {
    private static final int EXIT_FAILURE = 1;

    /**
     * If true, a node that a signal has stopped cleanly exits with 0 instead of the JVM's 143, which Kubernetes shows as
     * an error, and one that a plug-in has stopped with {@code System.exit} exits with 1. The image sets it.
     */
    private static final String EXIT_ZERO_ON_STOP = "odradek.exit.zero.on.stop";

    private Main() {}

    /** A node that {@link #start} has started. A signal stops it, unless {@link #end} has. */
    public record Started(Node node, Plugins plugins, Thread shutdownHook) {
        /** Ends the node with {@link Node#close} or {@link Node#abort}, and leaves the JVM to another. */
        public void end(Consumer<Node> how) {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
            stop(node, plugins, how);
            AsyncStdout.drain();
        }
    }

    public static void main(String[] args) {
        prepareJvm();
        start(args);
        waitForever();
    }

    /** Sets up logging and the other JVM-wide state. Call it once, before {@link #start}. */
    public static void prepareJvm() {
        // Format numbers in file names and messages with ASCII digits in every locale.
        Locale.setDefault(Locale.ENGLISH);
        // Logging must outlive everything that is closed by our own shutdown hook.
        System.setProperty("log4j.shutdownHookEnabled", "false");
        System.setProperty(OneLineLogEventFactory.PROPERTY, "io.odradek.broker.logging.OneLineLogEventFactory");
        AsyncStdout.install();
        disableDnsCache();
        JulLogBridge.install();
        DeferredLog4jProvider.install(() -> OutOfMemoryHandler.install(Main::exitWithLog));
        InternalLoggerFactory.setDefaultFactory(Slf4JLoggerFactory.INSTANCE);
    }

    /** Returns when the node is serving. If the node fails, now or later, the JVM exits. */
    public static Started start(String[] args) {
        try {
            ServerArguments serverArguments = ServerArguments.parse(args);
            return start(serverArguments, serverArguments.config());
        } catch (StartupException | ConfigException | PluginException e) {
            fail(String.valueOf(e.getMessage()));
            throw new AssertionError("the JVM has exited", e);
        }
    }

    /**
     * Other nodes may restart at different addresses, so the JVM must not cache DNS results, especially negative ones.
     * This takes effect only before the first lookup. An explicitly set security property is kept.
     */
    private static void disableDnsCache() {
        if (Security.getProperty("networkaddress.cache.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", "0");
            Security.setProperty("networkaddress.cache.negative.ttl", "0");
        }
    }

    private static Started start(ServerArguments serverArguments, BrokerConfig parsed) throws StartupException {
        Logger log = LoggerFactory.getLogger(Main.class);
        log.info("Starting Odradek {}", BuildInfo.CURRENT);
        BrokerConfig config;
        Node node;
        Thread hook;
        var starting = new AtomicBoolean(true);
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform().name("odradek-early-exit").unstarted(() -> failIf(starting)));
        try {
            config = PluginLoader.load(parsed);
            node = Node.start(config, serverArguments.file(), Main::halt);
            // Before waiting for Log4j: the node already serves clients, and SIGTERM must stop it cleanly.
            hook = Thread.ofPlatform().name("odradek-shutdown").unstarted(() -> shutDown(node, config.plugins()));
            Runtime.getRuntime().addShutdownHook(hook);
        } finally {
            starting.set(false);
            DeferredLog4jProvider.await();
        }
        config.warnings().forEach(log::warn);
        HostProbe.concerns(NodeTopology.of(config)).forEach(concern -> log.warn(concern.warning()));
        // Local startup errors would have ended the process by now. kafka-server-start.sh -daemon waits for this line.
        log.info("Node {} runs and joins its cluster.", node.nodeId());
        try {
            node.ready().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RegistrationRefusedException error) {
                fail(String.valueOf(error.getMessage()));
            }
            if (e.getCause() instanceof TimeoutException) {
                fail(
                        "The broker was not unfenced within server.max.startup.time.ms. Check that a majority of the controllers is reachable.");
            }
            throw e;
        }
        if (config.get(NodeKeys.ROLES).contains("broker")) {
            // The line of a ZooKeeper-mode broker, for which Testcontainers' older KafkaContainer waits.
            log.info("[KafkaServer id={}] started", node.nodeId());
        }
        log.info("[KafkaRaftServer nodeId={}] Kafka Server started", node.nodeId());
        return new Started(node, config.plugins(), hook);
    }

    /** All other threads are daemons, so this one keeps the process alive until the shutdown hook has run. */
    private static void waitForever() {
        CountDownLatch never = new CountDownLatch(1);
        while (true) {
            try {
                never.await();
            } catch (InterruptedException e) {
                LoggerFactory.getLogger(Main.class).debug("Ignoring an interrupt of the main thread.", e);
            }
        }
    }

    /** A node that never served has failed, whichever status a plug-in has chosen. */
    private static void failIf(AtomicBoolean starting) {
        if (starting.get() && !ShutdownCause.isSignal()) {
            fail("System.exit was called by %s.".formatted(ShutdownCause.exitCaller()));
        }
    }

    private static void shutDown(Node node, Plugins plugins) {
        boolean signalled = ShutdownCause.isSignal();
        try {
            if (!signalled) {
                DeferredLog4jProvider.await();
                LoggerFactory.getLogger(Main.class).error("System.exit was called by {}.", ShutdownCause.exitCaller());
            }
            stop(node, plugins, Node::close);
        } finally {
            LogManager.shutdown();
            AsyncStdout.drain();
        }
        if (Boolean.getBoolean(EXIT_ZERO_ON_STOP)) {
            Runtime.getRuntime().halt(signalled ? 0 : EXIT_FAILURE);
        }
    }

    private static void stop(Node node, Plugins plugins, Consumer<Node> how) {
        DeferredLog4jProvider.await();
        LoggerFactory.getLogger(Main.class).info("Stopping node {}.", node.nodeId());
        try (plugins) {
            how.accept(node);
        }
    }

    /** Exits with a message and no stack trace, for errors that the operator must fix. */
    private static void fail(String message) {
        System.err.println(message);
        AsyncStdout.drain();
        Runtime.getRuntime().halt(EXIT_FAILURE);
    }

    /** Logs one message and exits; a process supervisor is expected to restart the node. */
    private static void exitWithLog(String message) {
        try {
            // Bypasses the startup buffer, which is not waited for.
            LogManager.getLogger(Main.class).error(message);
        } finally {
            Runtime.getRuntime().halt(EXIT_FAILURE);
        }
    }

    /** Exits immediately: a node whose state may be inconsistent must not keep running. */
    private static void halt(Throwable cause) {
        DeferredLog4jProvider.await();
        LoggerFactory.getLogger(Main.class).error("This node must stop now because of a fatal error.", cause);
        LogManager.shutdown();
        AsyncStdout.drain();
        Runtime.getRuntime().halt(EXIT_FAILURE);
    }
}
