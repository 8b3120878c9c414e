package io.odradek.broker.replica.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.broker.support.ManualShard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BoundedExecutorTest {
    private final ManualShard control = new ManualShard();
    private final ArrayDeque<Runnable> io = new ArrayDeque<>();
    private final List<String> deleted = new ArrayList<>();
    private final BoundedExecutor deletions = new BoundedExecutor(control, io::add, 1);

    @Test
    void limitOfOneUsesOneThreadForAnyNumberOfTasks() {
        for (String name : List.of("a", "b", "c")) {
            deletions.execute(() -> deleted.add(name));
        }
        control.run();
        for (int i = 1; i <= 3; i++) {
            assertEquals(1, io.size());
            io.remove().run();
            assertEquals(i, deleted.size());
            control.run();
        }
        assertEquals(0, io.size());
        assertEquals(List.of("a", "b", "c"), deleted);
    }

    @Test
    void usesAsManyThreadsAsItsLimit() {
        var executor = new BoundedExecutor(control, io::add, 2);
        for (int i = 0; i < 5; i++) {
            executor.execute(() -> {});
        }
        control.run();
        assertEquals(2, io.size());
        io.remove().run();
        control.run();
        assertEquals(2, io.size());
    }

    @Test
    void failedTaskDoesNotBlockTheNext() {
        deletions.execute(() -> {
            throw new IllegalStateException("a bug");
        });
        deletions.execute(() -> deleted.add("b"));
        control.run();
        assertThrows(IllegalStateException.class, io.remove()::run);
        control.run();
        io.remove().run();
        assertEquals(List.of("b"), deleted);
    }
}
