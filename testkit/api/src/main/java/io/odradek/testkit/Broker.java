package io.odradek.testkit;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One broker of an {@link OdradekCluster}. It keeps its id, port and data when it is stopped or killed. A cluster has
 * one instance for each broker. Thread-safe.
 */
public final class Broker {
    public enum State {
        RUNNING,
        PAUSED,
        STOPPED,
        KILLED,
        /** A fatal error stopped the broker; the {@linkplain OdradekCluster#recentLog log} has it. */
        FAILED
    }

    private final OdradekCluster cluster;
    private final int id;
    private final int port;
    private final @Nullable String schemaRegistryUrl;
    private final @Nullable String restProxyUrl;

    Broker(
            OdradekCluster cluster,
            int id,
            int port,
            @Nullable String schemaRegistryUrl,
            @Nullable String restProxyUrl) {
        this.schemaRegistryUrl = schemaRegistryUrl;
        this.restProxyUrl = restProxyUrl;
        this.cluster = cluster;
        this.id = id;
        this.port = port;
    }

    public int id() {
        return id;
    }

    public int port() {
        return port;
    }

    /** Returns {@code 127.0.0.1:PORT}. */
    public String address() {
        return "127.0.0.1:" + port;
    }

    /** Returns the URL of this broker's {@linkplain OdradekCluster.Builder#schemaRegistry schema registry}. */
    public String schemaRegistryUrl() {
        return enabled(schemaRegistryUrl);
    }

    /** Returns the URL at which this broker serves records over HTTP. */
    public String restProxyUrl() {
        return enabled(restProxyUrl);
    }

    private static String enabled(@Nullable String url) {
        if (url == null) {
            throw new IllegalStateException("The cluster has no schema registry or REST proxy: call schemaRegistry() on"
                    + " its builder, or set schemaRegistry = true in its annotation");
        }
        return url;
    }

    public State state() {
        return State.valueOf(cluster.query(command("broker-state"), "state"));
    }

    /** Ends the broker like {@code kill -9}, and returns when its partitions have new leaders where that is possible. */
    public void kill() {
        cluster.run(command("kill-broker"));
    }

    /** Stops the broker in a controlled shutdown, which first moves its leaders. Does nothing if it is down. */
    public void stop() {
        cluster.run(command("stop-broker"));
    }

    /** Starts the broker if it is down, and returns when it is in sync again. */
    public void start() {
        cluster.run(command("start-broker"));
    }

    /** Stops the broker if it is running, and starts it. */
    public void restart() {
        cluster.run(command("restart-broker"));
    }

    /**
     * Freezes the broker like {@code kill -STOP}: its connections stay open, but nothing responds. Returns when the
     * controller has fenced it and moved its leaders.
     */
    public void pause() {
        cluster.run(command("pause-broker"));
    }

    /**
     * Freezes the broker for a time, like a long garbage collection, whether or not the controller notices. Returns when
     * the broker is in sync again. An interrupt ends the pause early.
     */
    public void pauseFor(Duration duration) {
        long millis = Durations.millis("The pause", duration, Duration.ofHours(1));
        cluster.run(command("pause-broker").with("wait", false));
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        resume();
    }

    /** Ends a {@link #pause}, and returns when the broker is in sync again. */
    public void resume() {
        cluster.run(command("resume-broker"));
    }

    /**
     * Makes the broker's disk appear full until {@link #freeDisk}: appends fail with {@code KAFKA_STORAGE_ERROR}. No
     * real space is used.
     */
    public void fillDisk() {
        cluster.run(command("fill-disk"));
    }

    /** Ends {@link #fillDisk}, and returns when the broker is in sync again. */
    public void freeDisk() {
        cluster.run(command("free-disk"));
    }

    /** Like {@link OdradekCluster#nextRequests}, for the requests that this broker receives. */
    public NextRequests nextRequests(String api, int count) {
        return cluster.nextRequests(api, count).onBroker(id);
    }

    @Override
    public String toString() {
        return "broker " + id + " at " + address();
    }

    Command command(String name) {
        return new Command(name).with("broker", id);
    }
}
