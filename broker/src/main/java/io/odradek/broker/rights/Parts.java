package io.odradek.broker.rights;

import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Those parts of a request that are refused by themselves, each for what it needs, and their place in
 * the answer.
 *
 * @param in the parts of a request
 * @param need what one needs, null for nothing
 * @param only the request with other parts
 * @param results the parts of an answer
 * @param with the answer with other parts
 */
record Parts<Q, R, T, U>(
        Function<Q, @Nullable List<T>> in,
        BiFunction<Q, T, @Nullable Right> need,
        BiFunction<Q, List<T>, Q> only,
        Function<R, List<U>> results,
        BiFunction<R, List<U>, R> with) {

    /**
     * A request that is refused in part.
     *
     * @param allowed what is left of it
     * @param empty whether that is nothing
     * @param refused the rest, by what the client is to hear
     * @param missing what it would have needed
     */
    record Split<Q>(Q allowed, boolean empty, Map<ErrorCode, Q> refused, List<Right> missing) {}

    /** Null when nothing is refused: the rule, which costs nothing but the look. */
    @Nullable
    Split<Q> split(Q request, Rights rights) {
        @Nullable List<T> all = in.apply(request);
        if (all == null) {
            return null;
        }
        @Nullable List<Right> missing = null;
        for (T part : all) {
            @Nullable Right needed = need.apply(request, part);
            if (needed != null && !rights.has(needed)) {
                missing = missing == null ? new ArrayList<>() : missing;
                missing.add(needed);
            }
        }
        return missing == null ? null : split(request, all, rights, missing);
    }

    private Split<Q> split(Q request, List<T> all, Rights rights, List<Right> missing) {
        List<T> allowed = new ArrayList<>();
        Map<ErrorCode, List<T>> refused = new EnumMap<>(ErrorCode.class);
        for (T part : all) {
            @Nullable Right needed = need.apply(request, part);
            (needed == null || rights.has(needed)
                            ? allowed
                            : refused.computeIfAbsent(needed.refusal(), _ -> new ArrayList<>()))
                    .add(part);
        }
        Map<ErrorCode, Q> requests = new EnumMap<>(ErrorCode.class);
        refused.forEach((error, parts) -> requests.put(error, only.apply(request, parts)));
        return new Split<>(only.apply(request, allowed), allowed.isEmpty(), requests, missing);
    }

    Stream<Right> needed(Q request) {
        return Stream.ofNullable(in.apply(request))
                .flatMap(List::stream)
                .flatMap(part -> Stream.ofNullable(need.apply(request, part)));
    }

    /** Whether {@code request} has none of these parts. */
    boolean none(Q request) {
        @Nullable List<T> all = in.apply(request);
        return all != null && all.isEmpty();
    }

    /** Answers to two parts of a request, as one. */
    R join(R one, R other) {
        List<U> all = new ArrayList<>(results.apply(one));
        all.addAll(results.apply(other));
        return with.apply(one, all);
    }
}
