package io.odradek.log.remote;

import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The key of an object, page or root: {@code <directory><offset, 20 digits>-<generation>-<leader epoch>-<random>.<kind>}.
 * A directory's keys sort by offset.
 *
 * @param directory ends with a slash
 * @param offset the base offset of an object or page; the end offset of a root, so that newer roots sort later
 * @param generation the generation of the head that would be the first to reference it
 */
public record RemoteKey(String directory, long offset, long generation, int leaderEpoch, long random, Kind kind) {

    /** What is stored under a key; in lower case, its suffix. */
    public enum Kind {
        DATA,
        PAGE,
        ROOT
    }

    /** The order of the commits for which keys were written: a leader builds on every commit of the earlier epochs. */
    public static final Comparator<RemoteKey> BY_COMMIT =
            Comparator.comparingInt(RemoteKey::leaderEpoch).thenComparingLong(RemoteKey::generation);

    private static final int DIGITS = 20;
    private static final Pattern NAME =
            Pattern.compile("(0\\d{19})-(0|[1-9]\\d{0,17})-(0|[1-9]\\d{0,9})-([0-9a-f]{16})\\.(data|page|root)");

    public RemoteKey {
        if (!directory.endsWith("/") || offset < 0 || generation < 0 || leaderEpoch < 0) {
            throw new IllegalArgumentException("invalid key: directory %s, offset %d, generation %d, leader epoch %d"
                    .formatted(directory, offset, generation, leaderEpoch));
        }
    }

    /** Returns empty for any key that this class does not produce. */
    public static Optional<RemoteKey> parse(String key) {
        int nameStart = key.lastIndexOf('/') + 1;
        Matcher name = NAME.matcher(key).region(nameStart, key.length());
        if (nameStart == 0 || !name.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new RemoteKey(
                    key.substring(0, nameStart),
                    Long.parseLong(name.group(1)),
                    Long.parseLong(name.group(2)),
                    Integer.parseInt(name.group(3)),
                    HexFormat.fromHexDigitsToLong(name.group(4)),
                    Kind.valueOf(name.group(5).toUpperCase(Locale.ROOT))));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** With its final slash. */
    public static String directoryOf(String key) {
        return key.substring(0, key.lastIndexOf('/') + 1);
    }

    /** A listing that starts after this string begins with the keys of {@code offset}. */
    public static String before(String directory, long offset) {
        String digits = Long.toString(offset);
        return directory + "0".repeat(DIGITS - digits.length()) + digits;
    }

    /** The key in the store. */
    @Override
    public String toString() {
        return before(directory, offset) + "-" + generation + "-" + leaderEpoch + "-"
                + HexFormat.of().toHexDigits(random) + "." + kind.name().toLowerCase(Locale.ROOT);
    }
}
