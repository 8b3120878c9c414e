package io.odradek.broker.rights;

import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the requests of one API need, and what its answers may show. Immutable once put together. */
final class Guard<Q extends Request, R extends Response> {

    /** Takes out of an answer what its reader may not see. */
    interface Veil<Q, R> {
        R cover(Q request, R answer, Rights rights);
    }

    /** A request as it goes on. */
    interface Rewrite<Q> {
        Q of(Q request, Rights rights);
    }

    private final ApiKey key;
    private final List<Function<Q, @Nullable Right>> needs = new ArrayList<>();
    private @Nullable Function<Q, Stream<Right>> more;
    private final List<Parts<Q, R, ?, ?>> parts = new ArrayList<>();
    private @Nullable Veil<Q, R> veil;
    private @Nullable Rewrite<Q> before;
    private @Nullable Rewrite<Q> rest;
    private boolean askedAnyway;
    private boolean allOrNone;

    Guard(ApiKey key) {
        this.key = key;
    }

    /** Without this, or where it is null for a request, that is refused as a whole. */
    Guard<Q, R> needs(Function<Q, @Nullable Right> right) {
        needs.add(right);
        return this;
    }

    /** The same, for rights that grow with the request. */
    Guard<Q, R> needsAll(Function<Q, Stream<Right>> rights) {
        more = rights;
        return this;
    }

    <T, U> Guard<Q, R> each(
            Function<Q, @Nullable List<T>> in,
            BiFunction<Q, T, @Nullable Right> need,
            BiFunction<Q, List<T>, Q> only,
            Function<R, List<U>> results,
            BiFunction<R, List<U>, R> with) {
        parts.add(new Parts<>(in, need, only, results, with));
        return this;
    }

    Guard<Q, R> shows(Veil<Q, R> part) {
        veil = part;
        return this;
    }

    /** What every request is made into first. */
    Guard<Q, R> asks(Rewrite<Q> instead) {
        before = instead;
        return this;
    }

    /** What is made of a request that lost some of its parts. */
    Guard<Q, R> asksForRest(Rewrite<Q> instead) {
        rest = instead;
        return this;
    }

    /** Even when every part is refused there is something to answer. */
    Guard<Q, R> askedAnyway() {
        askedAnyway = true;
        return this;
    }

    /** When one part is refused, none is attempted. */
    Guard<Q, R> allOrNone() {
        allOrNone = true;
        return this;
    }

    ApiKey key() {
        return key;
    }

    /** The first thing that {@code request} needs as a whole, and lacks. */
    @Nullable
    Right lacks(Q request, Rights rights) {
        for (Function<Q, @Nullable Right> need : needs) {
            @Nullable Right right = need.apply(request);
            if (right != null && !rights.has(right)) {
                return right;
            }
        }
        return more == null
                ? null
                : more.apply(request)
                        .filter(right -> !rights.has(right))
                        .findFirst()
                        .orElse(null);
    }

    /** Every right that {@code request} needs, as a whole and for its parts. */
    Stream<Right> needed(Q request) {
        return Stream.of(
                        needs.stream().flatMap(need -> Stream.ofNullable(need.apply(request))),
                        more == null ? Stream.<Right>empty() : more.apply(request),
                        parts.stream().flatMap(part -> part.needed(request)))
                .flatMap(rights -> rights);
    }

    List<Parts<Q, R, ?, ?>> parts() {
        return parts;
    }

    @Nullable
    Veil<Q, R> veil() {
        return veil;
    }

    Q first(Q request, Rights rights) {
        return before == null ? request : before.of(request, rights);
    }

    Q rest(Q request, Rights rights) {
        return rest == null ? request : rest.of(request, rights);
    }

    boolean isAskedAnyway() {
        return askedAnyway;
    }

    boolean isAllOrNone() {
        return allOrNone;
    }
}
