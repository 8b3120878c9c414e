package io.odradek.broker.schemas.runtime;

import io.odradek.broker.schemas.store.TopicSchemaLog;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.common.schemas.SchemaService;
import io.odradek.common.schemas.SchemaServiceSettings;
import io.odradek.common.schemas.SchemaServiceStatus;
import io.odradek.common.schemas.validation.RecordValidator;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One instance of the {@link SchemaService} and its log. Nothing is loaded until a listener or a validated record needs it.
 * Thread-safe: the lock is never held while blocking.
 */
final class SchemaInstance implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaInstance.class);

    private final SchemaModules.Context context;
    private final Runnable onReplaced;
    private @Nullable CompletableFuture<SchemaService> service;
    private @Nullable CompletableFuture<RecordValidator> validator;
    private volatile @Nullable TopicSchemaLog log;
    private boolean closed;

    /** @param onReplaced called on an event loop if {@code _schemas} no longer continues what this instance has read */
    SchemaInstance(SchemaModules.Context context, Runnable onReplaced) {
        this.context = context;
        this.onReplaced = onReplaced;
    }

    /** Never blocks. A failure to load is permanent. */
    synchronized CompletableFuture<SchemaService> service() {
        if (closed) {
            return CompletableFuture.failedFuture(new IOException("The schema registry is shutting down"));
        }
        if (service == null) {
            service = CompletableFuture.supplyAsync(this::load, SchemaInstance::runInBackground);
        }
        return service;
    }

    /** Never blocks. */
    synchronized CompletableFuture<RecordValidator> validator() {
        if (validator == null) {
            validator = service()
                    .thenApplyAsync(loaded -> withLoaderOf(loaded).validator(), SchemaInstance::runInBackground)
                    .whenComplete((_, failure) -> {
                        if (failure != null) {
                            LOG.error("Failed to start record validation: {}", reason(failure));
                        }
                    });
        }
        return validator;
    }

    static void runInBackground(Runnable task) {
        Thread.ofPlatform().name("odradek-schemas").daemon().start(task);
    }

    /** The libraries find their plug-ins through the context class loader, which the threads that they start inherit. */
    static SchemaService withLoaderOf(SchemaService service) {
        Thread.currentThread().setContextClassLoader(service.getClass().getClassLoader());
        return service;
    }

    static String reason(Throwable failure) {
        @Nullable Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof IOException ? String.valueOf(cause.getMessage()) : String.valueOf(cause);
    }

    private SchemaService load() {
        try {
            return context.libraries()
                    .loader()
                    .loadClass(SchemaService.IMPLEMENTATION)
                    .asSubclass(SchemaService.class)
                    .getConstructor(SchemaServiceSettings.class, Supplier.class)
                    .newInstance(context.settings(), (Supplier<SchemaLog>) this::openLog);
        } catch (InvocationTargetException e) {
            throw new CompletionException(e.getTargetException());
        } catch (IOException | ReflectiveOperationException | LinkageError e) {
            throw new CompletionException(incomplete(e));
        }
    }

    static IOException incomplete(Throwable cause) {
        return new IOException(
                "libs/schemas of the distribution is incomplete (%s): extract the archive again".formatted(cause),
                cause);
    }

    private SchemaLog openLog() {
        TopicSchemaLog opened = context.log().get();
        log = opened;
        var _ = opened.replaced().thenRun(onReplaced);
        return opened;
    }

    /** Never blocks. */
    SchemaServiceStatus status() {
        SchemaServiceStatus status = requested()
                .map(requested -> requested
                        .thenApply(SchemaService::status)
                        .exceptionally(failure -> SchemaServiceStatus.STARTING.withProblem(reason(failure)))
                        .getNow(SchemaServiceStatus.STARTING))
                .orElse(SchemaServiceStatus.IDLE);
        return Optional.ofNullable(log)
                .flatMap(TopicSchemaLog::problem)
                .map(status::withProblem)
                .orElse(status);
    }

    private synchronized Optional<CompletableFuture<SchemaService>> requested() {
        return Optional.ofNullable(service);
    }

    boolean isRequested() {
        return requested().isPresent();
    }

    /** Waits for a load that is in progress. */
    Optional<SchemaService> loaded() {
        return requested().map(requested -> requested.exceptionally(_ -> null).join());
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        loaded().ifPresent(SchemaService::close);
        Optional.ofNullable(log).ifPresent(TopicSchemaLog::close);
    }
}
