package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Removals are reported by name, and additions are accepted. */
final class PromiseListTest {
    @TempDir
    private Path folder;

    private PromiseList list(Rule rule, String... lines) throws IOException {
        return new PromiseList(Files.write(folder.resolve("list.txt"), List.of(lines)), rule);
    }

    @Test
    void aCommandAndAnOptionThatAreGoneAreNamed() throws IOException {
        var list = list(Rule.WORDS, "# Commands", "topics => --create --list", "groups", "acls => --add");
        assertEquals(
                List.of("topics has lost --list; it has --create --new", "groups is gone"),
                list.broken(Map.of("topics", "--create --new", "acls", "--add", "new", "")));
    }

    @Test
    void versionsMayComeAndNotGo() throws IOException {
        var list = list(Rule.RANGE, "Produce => 0-13", "Fetch => 4-18", "Metadata => 0-9");
        assertEquals(
                List.of("Produce has lost 0-13; it has 3-13", "Metadata has lost 0-9; it has 0-8"),
                list.broken(Map.of("Produce", "3-13", "Fetch", "0-19", "Metadata", "0-8")));
    }

    @Test
    void columnsKeepTheirPlaces() throws IOException {
        var list = list(Rule.ANSWER, "a => 0 / GROUP LAG", "b => 0 / GROUP LAG", "c => 0", "d => 1 / JSON id host");
        assertEquals(
                List.of("b has lost GROUP LAG; it has 0 / GROUP HOST LAG", "c has lost exit status 0; it has 1"),
                list.broken(Map.of(
                        "a", "0 / NEW / GROUP LAG HOST",
                        "b", "0 / GROUP HOST LAG",
                        "c", "1",
                        "d", "1 / JSON id name host")));
    }

    @Test
    void recordingAddsAndTakesNothingAway() throws IOException {
        var list = list(Rule.WORDS, "# Commands", "topics => --create --list", "groups");
        list.add(Map.of("topics", "--create --new", "acls", "--add"));
        assertEquals(
                List.of("# Commands", "acls => --add", "groups", "topics => --create --list --new"),
                Files.readAllLines(list.file()));
    }
}
