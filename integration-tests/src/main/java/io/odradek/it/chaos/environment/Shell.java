package io.odradek.it.chaos.environment;

import io.odradek.it.cluster.Command;
import java.util.ArrayList;
import java.util.List;

/** Runs operating system commands through bash. */
final class Shell {
    private Shell() {}

    /** Runs lines of bash. The first failing line aborts the script and throws. */
    static String run(String lines) {
        return Command.of("bash", "-euc", lines).run().ok();
    }

    /** Returns the given programs that are not installed. */
    static List<String> missing(String... programs) {
        var missing = new ArrayList<String>();
        for (String program : programs) {
            if (Command.of("bash", "-c", "command -v " + program).run().status() != 0) {
                missing.add(program);
            }
        }
        return missing;
    }

    static boolean isRoot() {
        return Command.of("id", "-u").run().ok().strip().equals("0");
    }
}
