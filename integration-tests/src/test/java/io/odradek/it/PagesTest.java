package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that everything the Markdown pages refer to exists: pages, headings, classes, scripts and log warnings. */
final class PagesTest {
    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    /** Directories that builds and tests create. */
    private static final Set<String> IGNORED_DIRECTORIES = Set.of("target", ".git", "cluster-data", "node_modules");

    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern CODE = Pattern.compile("(?s)```.*?```");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]\\w*)(?:\\.([a-z]\\w*))?`");
    private static final Pattern SCRIPT = Pattern.compile("\\b(?:kafka|connect)-[a-z0-9-]+\\.sh");

    /**
     * A Maven command that builds one module without its dependencies, which works only after they have been installed
     * locally.
     */
    private static final Pattern SINGLE_MODULE_BUILD = Pattern.compile("mvn (?!.*-am\\b).*-pl .*");

    /** The {@code +} between two parts of a Java string literal. */
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");

    /** Matches the source text of a value that the page elides with an ellipsis. */
    private static final String VALUE = ".{1,60}?";

    /** A page that a message or comment names, perhaps with a quoted heading before it. */
    private static final Pattern MENTION =
            Pattern.compile("(?:['\"]([A-Z][\\w ]+)\\\\?['\"] in )?\\b(docs/[\\w/-]+\\.md)");

    /** One of Odradek's past releases, by its number or in words. It does not match within an IP address. */
    private static final Pattern OLD_RELEASE =
            Pattern.compile("(?<![\\d.])0\\.[1-4]\\.0(?!\\.?\\d)|(?:earlier|older)\\s+releases?\\b");

    /** The parts of the manual that may name past releases. */
    private static final List<String> MAY_NAME_OLD_RELEASES = List.of(
            "docs/operate/upgrade.md",
            "docs/internals",
            "docs/reference/configuration.md",
            "docs/reference/metrics.md");

    static List<Path> files(String directory, String suffix) throws IOException {
        return files(suffix).stream()
                .filter(file -> file.startsWith(ROOT.resolve(directory)))
                .toList();
    }

    static List<Path> files(String suffix) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return IGNORED_DIRECTORIES.contains(String.valueOf(directory.getFileName()))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(suffix)) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    private static List<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }

    /** Returns a heading's anchor as GitHub generates it. */
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }

    @Test
    void everyLinkLeadsToAPageAndAHeading() throws IOException {
        assertEquals(List.of(), brokenLinks(files(".md")));
    }

    static List<String> brokenLinks(List<Path> pages) throws IOException {
        List<String> broken = new ArrayList<>();
        int links = 0;
        for (Path page : pages) {
            String text = CODE.matcher(Files.readString(page)).replaceAll("");
            for (MatchResult link : matches(LINK, text)) {
                if (link.group(1).contains("://")) {
                    continue;
                }
                links++;
                String[] parts = link.group(1).split("#", 2);
                Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
                boolean exists = Files.exists(target)
                        && (parts.length == 1
                                || matches(HEADING, Files.readString(target)).stream()
                                        .anyMatch(h -> anchor(h.group(1)).equals(parts[1])));
                if (!exists) {
                    broken.add(ROOT.relativize(page) + ": " + link.group(1));
                }
            }
        }
        assertTrue(links > 50, "links found: " + links);
        return broken;
    }

    @Test
    void everyPageAndHeadingThatAMessageNamesExists() throws IOException {
        List<String> missing = new ArrayList<>();
        int mentions = 0;
        for (Path file : files("")) {
            if (Files.isRegularFile(file) && Files.size(file) < 500_000) {
                String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                text = text.contains("docs/") ? CONCATENATION.matcher(text).replaceAll("") : "";
                for (MatchResult mention : matches(MENTION, text)) {
                    mentions++;
                    Path page = ROOT.resolve(mention.group(2));
                    if (!Files.exists(page)
                            || !Files.readString(page).contains(Objects.requireNonNullElse(mention.group(1), ""))) {
                        missing.add(ROOT.relativize(file) + ": " + mention.group());
                    }
                }
            }
        }
        assertEquals(List.of(), missing);
        assertTrue(mentions > 50, "mentions found: " + mentions);
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        Path index = ROOT.resolve("docs/README.md");
        List<Path> unlisted = new ArrayList<>(files("docs", ".md"));
        unlisted.remove(index);
        matches(LINK, Files.readString(index)).forEach(link -> unlisted.remove(index.resolveSibling(link.group(1))));
        assertEquals(List.of(), unlisted);
    }

    @Test
    void onlyTheUpgradePageNamesOldReleases() throws IOException {
        List<String> offenders = new ArrayList<>();
        for (Path page : files("docs", ".md")) {
            if (MAY_NAME_OLD_RELEASES.stream().map(ROOT::resolve).noneMatch(page::startsWith)) {
                for (MatchResult release : matches(OLD_RELEASE, Files.readString(page))) {
                    offenders.add(ROOT.relativize(page) + ": " + release.group());
                }
            }
        }
        assertEquals(List.of(), offenders);
    }

    @Test
    void theArchitectureNamesClassesAndMethodsThatExist() throws IOException {
        // Some classes share a name.
        Map<String, String> sources = new TreeMap<>();
        for (Path file : files(".java")) {
            sources.merge(String.valueOf(file.getFileName()), Files.readString(file), String::concat);
        }
        List<String> missing = new ArrayList<>();
        Map<String, String> pages = new TreeMap<>();
        for (String page : List.of("docs/internals/architecture.md", "broker/README.md", "CONTRIBUTING.md")) {
            pages.put(page, Files.readString(ROOT.resolve(page)));
        }
        for (Path file : files("package-info.java")) {
            if (file.startsWith(ROOT.resolve("broker"))) {
                pages.merge(
                        "the broker's packages",
                        Files.readString(file).replaceAll("\\{@code[\\s*]+([^}]*)}", "`$1`"),
                        String::concat);
            }
        }
        for (String page : pages.keySet()) {
            List<MatchResult> names = matches(CLASS, Objects.requireNonNull(pages.get(page)));
            assertFalse(names.isEmpty(), page);
            for (MatchResult name : names) {
                String source = sources.get(name.group(1) + ".java");
                if (source == null || (name.group(2) != null && !source.contains(" " + name.group(2) + "("))) {
                    missing.add(page + ": " + name.group());
                }
            }
        }
        assertEquals(List.of(), missing);
    }

    @Test
    void everyScriptThatAPageNamesIsInTheDistribution() throws IOException {
        List<String> missing = new ArrayList<>();
        for (Path page : files(".md")) {
            for (MatchResult script : matches(SCRIPT, Files.readString(page))) {
                if (!Files.exists(ROOT.resolve("deploy/src/bin").resolve(script.group()))) {
                    missing.add(ROOT.relativize(page) + ": " + script.group());
                }
            }
        }
        assertEquals(List.of(), missing);
    }

    @Test
    void everyCommandForOneModuleWorksInAFreshClone() throws IOException {
        List<String> offenders = new ArrayList<>();
        for (String suffix : List.of(".md", ".java")) {
            for (Path file : files(suffix)) {
                for (MatchResult command : matches(SINGLE_MODULE_BUILD, Files.readString(file))) {
                    offenders.add(ROOT.relativize(file) + ": " + command.group());
                }
            }
        }
        assertEquals(List.of(), offenders);
    }

    @Test
    void everyDocumentedWarningExistsInTheSource() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/reference/warnings.md"));
        List<String> warnings = page.substring(page.indexOf("## What a warning means"))
                .lines()
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.substring(3, line.indexOf('`', 3)))
                .toList();
        assertTrue(warnings.size() >= 20, warnings::toString);
        StringBuilder all = new StringBuilder();
        for (Path source : files(".java")) {
            if (source.toString().contains("/src/main/")) {
                all.append(CONCATENATION.matcher(Files.readString(source)).replaceAll(""));
            }
        }
        List<String> unknown = warnings.stream()
                .filter(warning -> !pattern(warning).matcher(all).find())
                .collect(Collectors.toList());
        assertEquals(List.of(), unknown);
    }

    private static Pattern pattern(String warning) {
        return Pattern.compile(List.of(warning.split("…", -1)).stream()
                .filter(part -> !part.isBlank())
                .map(Pattern::quote)
                .collect(Collectors.joining(VALUE)));
    }
}
