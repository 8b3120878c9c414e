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
 * @param partsOf the parts of a request
 * @param requirement what one needs, null for nothing
 * @param withParts the request with other parts
 * @param results the parts of an answer
 * @param withResults the answer with other parts
 */
record RequestParts<Q, R, T, U>(
        Function<Q, @Nullable List<T>> partsOf,
        BiFunction<Q, T, @Nullable AclAction> requirement,
        BiFunction<Q, List<T>, Q> withParts,
        Function<R, List<U>> results,
        BiFunction<R, List<U>, R> withResults) {

    /**
     * A request that is refused in part.
     *
     * @param allowed what is left of it
     * @param empty whether that is nothing
     * @param denied the rest, by what the client is to hear
     * @param missing what it would have needed
     */
    record Split<Q>(Q allowed, boolean empty, Map<ErrorCode, Q> denied, List<AclAction> missing) {}

    /** Null when nothing is refused: the rule, which costs nothing but the look. */
    @Nullable
    Split<Q> split(Q request, ClientPermissions permissions) {
        @Nullable List<T> all = partsOf.apply(request);
        if (all == null) {
            return null;
        }
        @Nullable List<AclAction> missing = null;
        for (T part : all) {
            @Nullable AclAction required = requirement.apply(request, part);
            if (required != null && !permissions.has(required)) {
                missing = missing == null ? new ArrayList<>() : missing;
                missing.add(required);
            }
        }
        return missing == null ? null : split(request, all, permissions, missing);
    }

    private Split<Q> split(Q request, List<T> all, ClientPermissions permissions, List<AclAction> missing) {
        List<T> allowed = new ArrayList<>();
        Map<ErrorCode, List<T>> denied = new EnumMap<>(ErrorCode.class);
        for (T part : all) {
            @Nullable AclAction required = requirement.apply(request, part);
            (required == null || permissions.has(required)
                            ? allowed
                            : denied.computeIfAbsent(required.deniedError(), _ -> new ArrayList<>()))
                    .add(part);
        }
        Map<ErrorCode, Q> requests = new EnumMap<>(ErrorCode.class);
        denied.forEach((error, parts) -> requests.put(error, withParts.apply(request, parts)));
        return new Split<>(withParts.apply(request, allowed), allowed.isEmpty(), requests, missing);
    }

    Stream<AclAction> requiredActions(Q request) {
        return Stream.ofNullable(partsOf.apply(request))
                .flatMap(List::stream)
                .flatMap(part -> Stream.ofNullable(requirement.apply(request, part)));
    }

    /** Whether {@code request} has none of these parts. */
    boolean isEmpty(Q request) {
        @Nullable List<T> all = partsOf.apply(request);
        return all != null && all.isEmpty();
    }

    /** Answers to two parts of a request, as one. */
    R join(R one, R other) {
        List<U> all = new ArrayList<>(results.apply(one));
        all.addAll(results.apply(other));
        return withResults.apply(one, all);
    }
}
