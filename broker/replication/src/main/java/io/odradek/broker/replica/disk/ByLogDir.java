package io.odradek.broker.replica.disk;

import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One value for each log directory, found by any path in it. Immutable. */
public final class ByLogDir<T> {
    private final Map<Path, T> values = new LinkedHashMap<>();

    public ByLogDir(Collection<Path> directories, Function<Path, T> factory) {
        directories.forEach(directory -> values.put(directory, factory.apply(directory)));
    }

    /** Null if the path is in no log directory. */
    public @Nullable T find(@Nullable Path path) {
        for (Path at = path; at != null; at = at.getParent()) {
            T value = values.get(at);
            if (value != null) {
                return value;
            }
        }
        return null;
    }

    public T of(Path path) {
        return Objects.requireNonNull(find(path), path::toString);
    }

    public Collection<T> all() {
        return values.values();
    }

    public <U> ByLogDir<U> map(BiFunction<Path, T, U> factory) {
        return new ByLogDir<>(values.keySet(), directory -> factory.apply(directory, of(directory)));
    }
}
