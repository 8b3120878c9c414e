package io.odradek.broker.rights;

import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Guard} makes of one request. Computing it has no side effects.
 *
 * @param lacking the right without which the whole request is refused; null if there is none
 * @param refusals the parts that are refused by themselves
 * @param allowed the request without those parts
 * @param nothingLeft whether parts were refused and none is left to handle
 */
record Verdict<Q extends Request, R extends Response>(
        @Nullable Right lacking, List<Refusal<Q, R>> refusals, Q allowed, boolean nothingLeft) {

    record Refusal<Q, R>(Parts<Q, R, ?, ?> parts, Parts.Split<Q> split) {}

    static <Q extends Request, R extends Response> Verdict<Q, R> of(Guard<Q, R> guard, Q asked, Rights rights) {
        @Nullable Right lacking = guard.lacks(asked, rights);
        if (lacking != null) {
            return new Verdict<>(lacking, List.of(), asked, true);
        }
        Q request = guard.first(asked, rights);
        List<Refusal<Q, R>> refusals = new ArrayList<>(0);
        boolean empty = true;
        for (Parts<Q, R, ?, ?> parts : guard.parts()) {
            Parts.@Nullable Split<Q> split = parts.split(request, rights);
            if (split == null) {
                empty &= parts.none(request);
            } else {
                refusals.add(new Refusal<>(parts, split));
                empty &= split.empty();
                request = split.allowed();
            }
        }
        return new Verdict<>(null, refusals, request, !refusals.isEmpty() && (empty || guard.isAllOrNone()));
    }

    /** Every right that the request needs and the client lacks. */
    List<Right> missing() {
        return lacking != null
                ? List.of(lacking)
                : refusals.stream()
                        .flatMap(refusal -> refusal.split.missing().stream())
                        .toList();
    }

    boolean refusesAnything() {
        return lacking != null || !refusals.isEmpty();
    }
}
