package io.odradek.log.partition;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Parses the text format that all of a broker's checkpoint files share. Stateless. */
final class CheckpointLines {

    private CheckpointLines() {}

    /** Checks the version (0) and the count, and splits every line into exactly {@code fields}. */
    static List<String[]> parse(Path path, List<String> lines, int fields) throws LogException {
        if (lines.size() < 2 || !lines.get(0).strip().equals("0")) {
            throw malformed(path, "it does not start with version 0 and a count");
        }
        long count = number(path, lines.get(1).strip());
        if (count != lines.size() - 2) {
            throw malformed(path, "it declares " + count + " lines but has " + (lines.size() - 2));
        }
        List<String[]> parsed = new ArrayList<>(lines.size() - 2);
        for (String line : lines.subList(2, lines.size())) {
            String[] split = line.strip().split(" ", -1);
            if (split.length != fields) {
                throw malformed(path, "line '" + line + "' does not have " + fields + " fields");
            }
            parsed.add(split);
        }
        return parsed;
    }

    static int number(Path path, String text) throws LogException {
        long number = offset(path, text);
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw malformed(path, text + " is out of range");
        }
        return (int) number;
    }

    static long offset(Path path, String text) throws LogException {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw malformed(path, "'" + text + "' is not a number");
        }
    }

    private static LogException malformed(Path path, String reason) {
        return new LogException(
                LogException.Category.CORRUPT,
                path + " cannot be read: " + reason + "; restore it or delete it to have it rebuilt",
                null);
    }
}
