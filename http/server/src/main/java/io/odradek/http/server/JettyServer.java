package io.odradek.http.server;

import io.odradek.common.http.AccessControl;
import io.odradek.common.http.Authenticator;
import io.odradek.common.http.HttpListenerSettings.Tls;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP/1.1 server on one port. A few platform threads do the network I/O, and each request runs on a virtual thread.
 * Thread-safe: only {@link #close} changes it.
 */
public final class JettyServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JettyServer.class);
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);
    private static final int MAX_IO_THREADS = 16;
    private static final int LISTEN_QUEUE = 1024;

    /** A connection holds one only while it reads. Jetty's 8 KiB take many system calls for a batch of records. */
    private static final int INPUT_BUFFER_BYTES = 32 << 10;

    /** Jetty's default is 1/8 of the heap, and as much direct memory, which the broker's budgets do not leave free. */
    private static final long POOLED_BUFFER_BYTES = 4 << 20;

    /**
     * What the requests of one server share.
     *
     * @param authenticator null for pages, whose handlers identify their users by sessions
     */
    record Context(
            ListenerConfig config,
            Router router,
            @Nullable Authenticator authenticator,
            AccessControl accessControl,
            BrowserGuard browserGuard,
            IdleConnectionReaper reaper) {
        Context(
                ListenerConfig config,
                Router router,
                @Nullable Authenticator authenticator,
                AccessControl accessControl) {
            this(
                    config,
                    router,
                    authenticator,
                    accessControl,
                    new BrowserGuard(config),
                    new IdleConnectionReaper(config.limits()));
        }
    }

    private final String name;
    private final Server jetty;
    private final ServerConnector connector;
    private final Admission admission;
    private final ExecutorService requestThreads;
    private final AtomicBoolean closed = new AtomicBoolean();

    private JettyServer(Context context) {
        ListenerConfig config = context.config();
        name = config.name();
        admission = new Admission(config.limits());
        requestThreads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name(name + "-request").factory());
        jetty = newJetty(name);
        connector = new ClosingConnector(jetty, connectionFactories(context));
        connector.setHost(config.address().getAddress().getHostAddress());
        connector.setPort(config.address().getPort());
        connector.setAcceptQueueSize(LISTEN_QUEUE);
        connector.setIdleTimeout(config.limits().idleTimeout().toMillis());
        jetty.addConnector(connector);
        jetty.addBean(new NetworkConnectionLimit(config.limits().maxConnections(), jetty));
        jetty.setHandler(new RequestAcceptor(context, admission, requestThreads));
        jetty.setErrorHandler(new ProtocolErrorHandler(context.router().errors(), config.limits()));
    }

    /** Binds the port and starts to serve an API. If that fails, no thread is left running. */
    public static JettyServer start(
            ListenerConfig config, Router router, Authenticator authenticator, AccessControl accessControl)
            throws IOException {
        return start(new Context(config, router, authenticator, accessControl), null);
    }

    /** Serves {@link Access.Page} routes on a port that is already bound, and in blocking mode. */
    public static JettyServer startPages(ListenerConfig config, Router router, ServerSocketChannel port)
            throws IOException {
        return start(new Context(config, router, null, Visitor.INSTANCE), port);
    }

    private static JettyServer start(Context context, @Nullable ServerSocketChannel port) throws IOException {
        ListenerConfig config = context.config();
        JettyServer server = new JettyServer(context);
        try {
            if (port != null) {
                server.connector.open(port);
            }
            server.jetty.start();
        } catch (Exception e) {
            server.close();
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IOException(
                    "Failed to start " + config.name() + " on "
                            + config.address().getHostString() + ":"
                            + config.address().getPort() + ": " + cause.getMessage(),
                    e);
        }
        context.reaper().sweep(server.jetty.getScheduler());
        return server;
    }

    public int port() {
        return connector.getLocalPort();
    }

    /** Refuses new requests, gives those in progress 2 s to finish, and then interrupts them and all streams. */
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        boolean interrupted = false;
        try {
            boolean drained = admission.drain(GRACE_PERIOD);
            requestThreads.shutdownNow();
            if (!requestThreads.awaitTermination(GRACE_PERIOD.toMillis(), TimeUnit.MILLISECONDS) || !drained) {
                LOG.warn("Closing {} with HTTP requests still in progress", name);
            }
        } catch (InterruptedException e) {
            interrupted = true;
            requestThreads.shutdownNow();
        }
        try {
            jetty.stop();
        } catch (Exception e) {
            LOG.warn("Failed to stop {}", name, e);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static Server newJetty(String name) {
        QueuedThreadPool threads = new QueuedThreadPool(MAX_IO_THREADS, 3);
        threads.setName(name);
        threads.setDaemon(true);
        threads.setReservedThreads(1);
        return new Server(
                threads,
                new ScheduledExecutorScheduler(name + "-timer", true),
                new ArrayByteBufferPool(0, -1, -1, -1, POOLED_BUFFER_BYTES, POOLED_BUFFER_BYTES));
    }

    private static ConnectionFactory[] connectionFactories(Context context) {
        HttpConfiguration settings = new HttpConfiguration();
        settings.setSendServerVersion(false);
        settings.setInputBufferSize(INPUT_BUFFER_BYTES);
        settings.setRequestHeaderSize(context.config().limits().maxHeaderBytes());
        // The cache would keep Authorization headers, and takes about 100 KiB for each connection.
        settings.setHeaderCacheSize(0);
        // Subjects contain slashes and percent signs. RequestTarget decodes the raw path, which never names a file.
        settings.setUriCompliance(UriCompliance.UNSAFE);
        HttpConnectionFactory http = new HttpConnectionFactory(settings);
        http.addEventListener(context.reaper());
        http.addEventListener(new ConnectionGate(context.accessControl()));
        Tls tls = context.config().tls();
        if (tls == null) {
            return new ConnectionFactory[] {http};
        }
        // Verifying the host name is the client's job, as on a Kafka listener.
        settings.addCustomizer(new SecureRequestCustomizer(false));
        return new ConnectionFactory[] {new SslConnectionFactory(engines(tls), http.getProtocol()), http};
    }

    private static SslContextFactory.Server engines(Tls tls) {
        SslContextFactory.Server engines = new SslContextFactory.Server() {
            @Override
            public SSLEngine newSSLEngine() {
                return tls.newEngine();
            }

            @Override
            public SSLEngine newSSLEngine(String host, int port) {
                return tls.newEngine();
            }

            @Override
            protected void checkConfiguration() {
                // The protocols and cipher suites are the operator's choice.
            }
        };
        engines.setSslContext(tls.context().get());
        engines.setRenegotiationAllowed(false);
        return engines;
    }
}
