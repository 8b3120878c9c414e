package io.odradek.it.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A file of compatibility promises, one per line: {@code what}, or {@code what => how} if more than its existence is
 * promised. Lines that begin with {@code #} describe the file.
 */
record PromiseList(Path file, Rule rule) {
    private static final String HOW = " => ";

    /** The promises in file order. */
    Map<String, String> read() throws IOException {
        Map<String, String> promises = new LinkedHashMap<>();
        for (String line : Files.readAllLines(file)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                int at = line.indexOf(HOW);
                promises.put(
                        at < 0 ? line.strip() : line.substring(0, at).strip(),
                        at < 0 ? "" : line.substring(at + HOW.length()).strip());
            }
        }
        return promises;
    }

    /** Describes each promise that {@code offered} breaks. */
    List<String> broken(Map<String, String> offered) throws IOException {
        Map<String, String> promises = read();
        if (promises.isEmpty()) {
            throw new AssertionError(file + " promises nothing");
        }
        List<String> broken = new ArrayList<>();
        promises.forEach((what, how) -> {
            String now = offered.get(what);
            if (now == null) {
                broken.add(what + " is gone");
            } else if (!rule.lost(how, now).isEmpty()) {
                broken.add(what + " has lost " + rule.lost(how, now) + "; it has " + now);
            }
        });
        return broken;
    }

    /**
     * Adds what is offered now to the promises. Broken promises stay in the file, because withdrawing one must be a
     * deliberate edit.
     */
    void add(Map<String, String> offered) throws IOException {
        List<String> lines = new ArrayList<>(
                Files.readAllLines(file).stream().filter(l -> l.startsWith("#")).toList());
        Map<String, String> promises = rule == Rule.ANSWER ? read() : new TreeMap<>(read());
        offered.forEach((what, how) -> promises.merge(what, how, rule::both));
        promises.forEach((what, how) -> lines.add(how.isEmpty() ? what : what + HOW + how));
        Files.write(file, lines);
    }
}
