package io.odradek.broker.app;

import com.sun.net.httpserver.HttpHandler;
import io.odradek.broker.config.InternalClientConfig;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Loads the console for its first visitor, anew when the way into the cluster changes, and never for strangers. Thread-safe by its monitor. */
final class LazyWebConsole implements AutoCloseable {
    /** How the console reaches the cluster now; empty while no broker is known. */
    interface ClientSource {
        Optional<InternalClientConfig> client();
    }

    interface Loader {
        /** @param settings those of the client, with addresses that are kept up to date */
        HttpHandler load(InternalClientConfig client, Map<String, String> settings) throws IOException;
    }

    private record Loaded(HttpHandler console, InternalClientConfig client, Map<String, String> settings) {}

    private final ClientSource clientSource;
    private final boolean loopback;
    private final Loader loader;
    private @Nullable Loaded loaded;

    /** @param loopback whether only this machine reaches the port */
    LazyWebConsole(ClientSource clientSource, boolean loopback, Loader loader) {
        this.clientSource = clientSource;
        this.loopback = loopback;
        this.loader = loader;
    }

    static void requireAuthenticationOrLoopback(boolean loopback, InternalClientConfig client) throws IOException {
        if (!loopback && !client.needsPassword()) {
            throw new IOException(
                    "it would be open to strangers. Name a loopback address, or have users sign in: by a listener that speaks SCRAM or PLAIN, and no sasl.jaas.config in console.client.config.");
        }
    }

    /** @throws IOException with the reason why there is none now */
    synchronized HttpHandler console() throws IOException {
        InternalClientConfig client = clientSource.client()
                .orElseThrow(
                        () -> new IOException(
                                "this controller knows of no broker yet. Start one and a majority of the controllers, then reload."));
        if (loaded != null && !loaded.client.equalsIgnoringServers(client)) {
            close();
        }
        // Each time, for brokers may come back with other listeners while a controller runs.
        requireAuthenticationOrLoopback(loopback, client);
        if (loaded == null) {
            Map<String, String> settings = new ConcurrentHashMap<>(client.settings());
            loaded = new Loaded(loader.load(client, settings), client, settings);
        }
        loaded.settings.put(InternalClientConfig.SERVERS, client.servers());
        return loaded.console;
    }

    @Override
    public synchronized void close() {
        if (loaded != null) {
            HostedTools.close(loaded.console);
            loaded = null;
        }
    }
}
