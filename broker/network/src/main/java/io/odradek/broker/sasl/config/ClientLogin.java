package io.odradek.broker.sasl.config;

import io.odradek.broker.sasl.SaslLogin;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A login at another cluster. No thread keeps its token or ticket current, so an unused one costs nothing. Thread-safe. */
public final class ClientLogin {
    private final SaslLogin login;
    private final Supplier<CompletableFuture<Boolean>> renewal;
    private final Runnable closer;

    ClientLogin(SaslLogin login, Supplier<CompletableFuture<Boolean>> renewal, Runnable closer) {
        this.login = login;
        this.renewal = renewal;
        this.closer = closer;
    }

    /** The login for one new connection, with its token or ticket renewed if that is due. Completes on any thread. */
    public CompletableFuture<SaslLogin> current() {
        return renewal.get().thenApply(_ -> login);
    }

    void close() {
        closer.run();
    }
}
