package io.odradek.common.rack;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The racks in which a topic's leaders should be: a value of {@code leaders.preference}.
 *
 * @param ordered whether an earlier rack is preferred to a later one, or all are equal
 */
public record LeaderPreference(List<String> racks, boolean ordered) {
    public static final LeaderPreference NONE = new LeaderPreference(List.of(), false);

    /** The valid values, as the continuation of "it must be". */
    public static final String FORMAT = "none, racks:A,B or ordered_racks:A,B, with one or more different racks";

    /** @throws IllegalArgumentException if the text does not have the {@link #FORMAT} */
    public static LeaderPreference parse(String text) {
        String[] parts = text.split(":", 2);
        String kind = parts[0].strip().toLowerCase(Locale.ROOT);
        if (parts.length == 1 && (kind.equals("none") || kind.isEmpty())) {
            return NONE;
        }
        List<String> racks = parts.length == 1
                ? List.of("")
                : Stream.of(parts[1].split(",", -1)).map(String::strip).toList();
        if (!(kind.equals("racks") || kind.equals("ordered_racks"))
                || racks.contains("")
                || Set.copyOf(racks).size() < racks.size()) {
            throw new IllegalArgumentException("It must be " + FORMAT + ".");
        }
        return new LeaderPreference(racks, kind.equals("ordered_racks"));
    }

    public boolean isNone() {
        return racks.isEmpty();
    }

    /** Lower is better. Racks of equal rank share the leaders. */
    public int rank(String rack) {
        int index = racks.indexOf(rack);
        return index < 0 ? racks.size() : ordered ? index : 0;
    }

    /** Sorts replicas by the rank of their racks, and otherwise keeps their order. */
    public List<Integer> sort(List<Integer> replicas, IntFunction<String> rackOf) {
        return isNone()
                ? replicas
                : replicas.stream()
                        .sorted(Comparator.comparingInt(id -> rank(rackOf.apply(id))))
                        .toList();
    }

    @Override
    public String toString() {
        return isNone() ? "none" : (ordered ? "ordered_racks:" : "racks:") + String.join(",", racks);
    }
}
