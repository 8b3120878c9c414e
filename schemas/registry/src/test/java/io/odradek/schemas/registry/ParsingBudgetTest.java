package io.odradek.schemas.registry;

import static io.odradek.schemas.registry.RegistryFixture.assertRefused;
import static io.odradek.schemas.registry.RegistryFixture.schema;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.SchemaFormat;
import io.odradek.schemas.format.SchemaType;
import io.odradek.schemas.registry.log.InMemorySchemaLog;
import io.odradek.schemas.registry.model.CompatibilityLevel;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryLimits;
import io.odradek.schemas.registry.model.RegistrySettings;
import io.odradek.schemas.registry.model.SchemaReference;
import io.odradek.schemas.registry.model.SchemaRequest;
import io.odradek.schemas.registry.runtime.ParsingBudget;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ParsingBudgetTest {
    @Test
    void shortRequestsThatReferToALargeSchemaAreParsedOneAtATime() {
        FieldListFormat format = new FieldListFormat();
        AtomicInteger parsing = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        Function<SchemaType, SchemaFormat> slow = type -> {
            most.accumulateAndGet(parsing.incrementAndGet(), Math::max);
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            parsing.decrementAndGet();
            return format.apply(type);
        };
        var settings = new RegistrySettings(CompatibilityLevel.NONE, true, 30_000, 1000, RegistryLimits.DEFAULT);
        try (SchemaRegistry registry = SchemaRegistry.start(new InMemorySchemaLog(), slow, settings)) {
            registry.register("large", schema("a".repeat(2000)), false);
            SchemaRequest request = schema("@x", new SchemaReference("x", "large", 1));
            List<CompletableFuture<?>> requests = IntStream.range(0, 8)
                    .<CompletableFuture<?>>mapToObj(i -> CompletableFuture.supplyAsync(
                            () -> i % 2 == 0
                                    ? registry.register("s" + i, request, false)
                                    : registry.checkCompatibility("s" + i, request, false),
                            Thread::startVirtualThread))
                    .toList();
            requests.forEach(CompletableFuture::join);
        }
        assertEquals(1, most.get());
    }

    @Test
    void aCacheMissWaitsForTheBudgetButAHitDoesNot() {
        FieldListFormat format = new FieldListFormat();
        AtomicBoolean blockNext = new AtomicBoolean();
        CompletableFuture<Boolean> blocked = new CompletableFuture<>();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        Function<SchemaType, SchemaFormat> blocking = type -> {
            if (blockNext.getAndSet(false)) {
                blocked.complete(true);
                release.join();
            }
            return format.apply(type);
        };
        var settings = new RegistrySettings(CompatibilityLevel.NONE, true, 2000, 1000, RegistryLimits.DEFAULT);
        try (SchemaRegistry registry = SchemaRegistry.start(new InMemorySchemaLog(), blocking, settings)) {
            RegisteredSchema hot = registry.register("hot", schema("h".repeat(2000)), false);
            RegisteredSchema cold = registry.register("cold", schema("@x", new SchemaReference("x", "hot", 1)), false);
            ParsedSchema cached = registry.index().parsed(hot);
            blockNext.set(true);
            CompletableFuture<?> large = CompletableFuture.supplyAsync(
                    () -> registry.parse(SchemaType.AVRO, "a".repeat(2000)), Thread::startVirtualThread);
            try {
                blocked.join();
                assertSame(cached, registry.index().parsed(hot));
                assertRefused(50002, () -> registry.index().parsed(cold));
            } finally {
                release.complete(true);
            }
            large.join();
            assertEquals("@x", registry.index().parsed(cold).text());
        }
    }

    @Test
    void anOversizedRequestKeepsOutLargeOnesButNotSmallOnes() {
        ParsingBudget budget = new ParsingBudget(1000, 1);
        Supplier<String> beside = () -> {
            assertRefused(50002, () -> budget.withMemory(500, () -> "large"));
            return budget.withMemory(100, () -> "small");
        };
        assertEquals("small", budget.withMemory(1_000_000, beside));
        assertEquals("large", budget.withMemory(500, () -> "large"));
    }
}
