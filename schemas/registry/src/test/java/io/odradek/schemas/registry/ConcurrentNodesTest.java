package io.odradek.schemas.registry;

import static io.odradek.schemas.registry.RegistryFixture.assertRefused;
import static io.odradek.schemas.registry.RegistryFixture.schema;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.common.schemas.LogRecord;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.schemas.registry.log.InMemorySchemaLog;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistrySettings;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The facade with real threads. */
class ConcurrentNodesTest {
    private final InMemorySchemaLog log = new InMemorySchemaLog();

    @Test
    void everyNodeSeesWhatAnotherHasAcknowledged() throws Exception {
        List<SchemaRegistry> nodes = Stream.generate(
                        () -> SchemaRegistry.start(log, new FieldListFormat(), RegistrySettings.DEFAULT))
                .limit(3)
                .toList();
        Set<Integer> ids = new TreeSet<>();
        try (ExecutorService clients = Executors.newFixedThreadPool(20)) {
            List<Future<Integer>> results = IntStream.range(0, 200)
                    .mapToObj(i -> clients.submit(() -> {
                        RegisteredSchema stored = nodes.get(i % 3).register("s" + i % 7, schema("f" + i + "?"), false);
                        SchemaRegistry reader = nodes.get((i + 1) % 3);
                        assertEquals(stored, reader.schemaById(stored.id(), null, RegistryFixture.ANY));
                        assertEquals(stored, reader.version("s" + i % 7, stored.version(), false));
                        return stored.id();
                    }))
                    .toList();
            for (Future<Integer> result : results) {
                ids.add(result.get());
            }
        } finally {
            nodes.forEach(SchemaRegistry::close);
        }
        assertEquals(IntStream.rangeClosed(1, 200).boxed().toList(), List.copyOf(ids));
        assertRefused(50001, () -> nodes.getFirst().contexts());
    }

    @Test
    void aKnownIdIsServedWhileTheLogHasNoLeader() {
        AtomicBoolean leaderless = new AtomicBoolean();
        SchemaLog flaky = new SchemaLog() {
            @Override
            public CompletableFuture<AppendResult> append(long expectedEnd, List<LogRecord> records) {
                return log.append(expectedEnd, records);
            }

            @Override
            public CompletableFuture<Long> committedEnd() {
                return leaderless.get()
                        ? CompletableFuture.failedFuture(new IOException("no leader"))
                        : log.committedEnd();
            }

            @Override
            public CompletableFuture<Chunk> read(long offset) {
                return log.read(offset);
            }
        };
        try (SchemaRegistry registry = SchemaRegistry.start(flaky, new FieldListFormat(), RegistrySettings.DEFAULT)) {
            RegisteredSchema stored = registry.register("s", schema("a"), false);
            leaderless.set(true);
            assertEquals(stored, registry.schemaById(1, "s", RegistryFixture.ANY));
            assertEquals(stored, registry.schemaByGuid(stored.guid().toString(), RegistryFixture.ANY));
        }
        try (SchemaRegistry starting =
                SchemaRegistry.start(flaky, new FieldListFormat(), RegistrySettings.DEFAULT.withTimeoutMs(100))) {
            assertRefused(50002, () -> starting.schemaById(1, "s", RegistryFixture.ANY));
        }
    }
}
