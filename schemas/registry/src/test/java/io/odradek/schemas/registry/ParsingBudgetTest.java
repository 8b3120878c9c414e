package io.odradek.schemas.registry;

import static io.odradek.schemas.registry.RegistryFixture.assertRefused;
import static io.odradek.schemas.registry.RegistryFixture.schema;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.schemas.format.SchemaFormat;
import io.odradek.schemas.format.SchemaType;
import io.odradek.schemas.registry.log.InMemorySchemaLog;
import io.odradek.schemas.registry.model.CompatibilityLevel;
import io.odradek.schemas.registry.model.RegistryLimits;
import io.odradek.schemas.registry.model.RegistrySettings;
import io.odradek.schemas.registry.model.SchemaReference;
import io.odradek.schemas.registry.model.SchemaRequest;
import io.odradek.schemas.registry.runtime.ParsingBudget;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
