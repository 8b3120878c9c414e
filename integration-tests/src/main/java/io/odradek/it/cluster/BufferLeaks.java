package io.odradek.it.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds Netty's buffer leak reports in a node's log: buffers that were garbage-collected without being released. */
public final class BufferLeaks {
    private static final String REPORT = " LEAK: ";
    private static final String NEXT_ENTRY = "[";

    private BufferLeaks() {}

    /** Returns the reports in a log with their access records, or none if the file does not exist. */
    public static List<String> in(Path log) {
        return among(NodeLog.lines(log));
    }

    static List<String> among(List<String> lines) {
        var found = new ArrayList<String>();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).contains(REPORT)) {
                continue;
            }
            int end = i + 1;
            while (end < lines.size() && !lines.get(end).startsWith(NEXT_ENTRY)) {
                end++;
            }
            found.add(String.join("\n", lines.subList(i, end)));
        }
        return found;
    }
}
