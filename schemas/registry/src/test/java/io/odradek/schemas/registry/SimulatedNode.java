package io.odradek.schemas.registry;

import io.odradek.common.schemas.SchemaLog;
import io.odradek.log.shard.Shard;
import io.odradek.schemas.registry.log.InMemorySchemaLog;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistrySettings;
import io.odradek.schemas.registry.rules.IdQueries;
import io.odradek.schemas.registry.rules.RegistryRules;
import io.odradek.schemas.registry.state.RegistryState;
import io.odradek.schemas.registry.store.SchemaStore;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** One incarnation of a node in {@link VirtualTime}: the real state, rules and store, on an event loop that can pause or die. */
final class SimulatedNode implements Shard {
    static final long TIMEOUT_MS = 2000;

    final RegistryState state = new RegistryState();
    final RegistryRules rules =
            new RegistryRules(state, new FieldListFormat(), RegistrySettings.DEFAULT, new InMemorySchemaLog());
    final IdQueries ids = new IdQueries(state);
    final SchemaStore store;
    private final VirtualTime time;
    private final Queue<Runnable> ready = new ArrayDeque<>();
    private long pausedUntilMs;
    private boolean killed;

    SimulatedNode(VirtualTime time, SchemaLog log) {
        this.time = time;
        this.store = new SchemaStore(log, state, this, TIMEOUT_MS, Long.MAX_VALUE);
        store.start();
    }

    CompletableFuture<RegisteredSchema> register(String subject, String text) {
        return store.write(rules.register(QualifiedSubject.parse(subject), RegistryFixture.schema(text), false));
    }

    void pause(long durationMs) {
        pausedUntilMs = time.nowMs() + durationMs;
        time.after(durationMs, this::drain);
    }

    void kill() {
        killed = true;
    }

    @Override
    public void execute(Runnable task) {
        ready.add(task);
        time.after(0, this::drain);
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        AtomicBoolean cancelled = new AtomicBoolean();
        time.after(TimeUnit.NANOSECONDS.toMillis(delayNanos), () -> {
            if (!cancelled.get()) {
                execute(() -> {
                    if (!cancelled.get()) {
                        task.run();
                    }
                });
            }
        });
        return () -> cancelled.set(true);
    }

    @Override
    public long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(time.nowMs());
    }

    @Override
    public long wallClockMs() {
        return 1 + time.nowMs();
    }

    @Override
    public boolean inShard() {
        return true;
    }

    private void drain() {
        while (!killed && time.nowMs() >= pausedUntilMs && !ready.isEmpty()) {
            ready.remove().run();
        }
    }
}
