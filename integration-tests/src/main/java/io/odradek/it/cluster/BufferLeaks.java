package io.odradek.it.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What a node's log says of network buffers that were collected before anybody released them. */
public final class BufferLeaks {
    private static final String REPORT = " LEAK: ";
    private static final String NEXT_ENTRY = "[";

    private BufferLeaks() {}

    /** The reports in a log, each with where the buffer was used; none where there is no log. */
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
