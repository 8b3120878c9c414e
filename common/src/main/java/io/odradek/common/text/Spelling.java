package io.odradek.common.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Finds what a misspelt name may have meant. */
public final class Spelling {
    private static final LevenshteinDistance DISTANCE = LevenshteinDistance.getDefaultInstance();

    private Spelling() {}

    /** Suggests known names that are similar to {@code name}, as a clause; empty if there are none. */
    public static String didYouMean(String name, Collection<String> known) {
        int maxDistance = Math.max(2, name.length() / 5);
        List<String> close = known.stream()
                .filter(candidate -> Math.abs(candidate.length() - name.length()) <= maxDistance)
                .filter(candidate -> DISTANCE.apply(candidate, name) <= maxDistance)
                .sorted(Comparator.comparingInt(candidate -> DISTANCE.apply(candidate, name)))
                .limit(2)
                .toList();
        return close.isEmpty() ? "" : "did you mean " + String.join(" or ", close) + "?";
    }
}
