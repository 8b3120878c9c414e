package io.odradek.wire.backup;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The key of one object of a backup: {@code <cluster>/backups/<id, 20 digits>/<name>}.
 *
 * @param directory the cluster's directory of backups, ending with a slash
 * @param id the metadata offset at which the backup began
 */
public record BackupKey(String directory, long id, String name) {

    /** The name of the index of a backup that is consistent, and whose objects the cluster keeps. */
    public static final String COMPLETE = "complete";

    /** The name of the index of any other backup. */
    public static final String PARTIAL = "partial";

    private static final int DIGITS = 20;
    private static final Pattern KEY =
            Pattern.compile("(.+/backups/)(00\\d{18})/(complete|partial|(?:part|schemas)-\\d{1,10})");

    public static BackupKey part(String directory, long id, int brokerId) {
        return new BackupKey(directory, id, "part-" + brokerId);
    }

    /** @param index counts the objects of the backup's copy of {@code _schemas} */
    public static BackupKey schemas(String directory, long id, int index) {
        return new BackupKey(directory, id, "schemas-" + index);
    }

    /** Returns empty for any key that this class does not produce. */
    public static Optional<BackupKey> parse(String key) {
        Matcher matcher = KEY.matcher(key);
        return matcher.matches()
                ? Optional.of(new BackupKey(matcher.group(1), Long.parseLong(matcher.group(2)), matcher.group(3)))
                : Optional.empty();
    }

    public boolean isComplete() {
        return name.equals(COMPLETE);
    }

    public boolean isIndex() {
        return isComplete() || name.equals(PARTIAL);
    }

    /** The key in the store. */
    @Override
    public String toString() {
        String digits = Long.toString(id);
        return directory + "0".repeat(DIGITS - digits.length()) + digits + "/" + name;
    }
}
