package io.odradek.http.console.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the web console's static files, its own and those from webjars; each is read once and cached. Thread-safe. */
public final class StaticAssets {
    private static final Pattern VERSION_PREFIX = Pattern.compile("^/\\d+/");
    private static final Pattern CONSOLE_FILES = Pattern.compile("(/pages|/parts)?/[a-z-]+\\.(html|js|css|svg)");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    /** JSON is that of an error. */
    public static final List<String> MEDIA_TYPES = Stream.concat(Stream.of("application/json"), TYPES.values().stream())
            .toList();

    private static final Map<String, Webjar> LIBRARIES = Map.of(
            "/lib/preact.js", new Webjar("preact", "dist/preact.umd.js"),
            "/lib/hooks.js", new Webjar("preact", "hooks/dist/hooks.umd.js"),
            "/lib/htm.js", new Webjar("org.mvnpm", "_static", "htm", "dist/htm.umd.js"),
            "/lib/uplot.js", new Webjar("uplot", "dist/uPlot.esm.js"),
            "/lib/uplot.css", new Webjar("uplot", "dist/uPlot.min.css"),
            "/lib/bootstrap.css", new Webjar("bootstrap", "dist/css/bootstrap.min.css"));

    private record Webjar(String group, String directory, String name, String file) {
        Webjar(String name, String file) {
            this("org.webjars.npm", "webjars", name, file);
        }

        /** The version is part of the resource path; read it from the jar, so that only the POM declares it. */
        String resource() throws IOException {
            try (InputStream in = StaticAssets.class.getResourceAsStream(
                    "/META-INF/maven/" + group + "/" + name + "/pom.properties")) {
                if (in == null) {
                    throw new HttpError(
                            500, "The jar of " + name + " is missing: restore libs/console/ from the distribution.");
                }
                var pom = new Properties();
                pom.load(in);
                return "/META-INF/resources/%s/%s/%s/%s".formatted(directory, name, pom.getProperty("version"), file);
            }
        }
    }

    /** Prefixes every asset path, so that browsers can cache the files and still get new ones after an upgrade. */
    private final String cacheVersion = String.valueOf(System.currentTimeMillis());

    private final Map<String, byte[]> files = new ConcurrentHashMap<>();

    public Reply serve(Exchange exchange) {
        String path = exchange.rawPath();
        // A page that was loaded before a restart, or from another node, requests a different prefix.
        String name =
                path.equals("/") ? "/index.html" : VERSION_PREFIX.matcher(path).replaceFirst("/");
        byte[] file = files.computeIfAbsent(name, StaticAssets::read);
        exchange.setHeader("Content-Type", TYPES.get(name.substring(name.lastIndexOf('.') + 1)) + "; charset=utf-8");
        exchange.setHeader(
                "Cache-Control", path.startsWith("/" + cacheVersion + "/") ? "max-age=2592000, immutable" : "no-cache");
        return name.equals("/index.html")
                ? Reply.text(new String(file, UTF_8).replace("{edition}", cacheVersion))
                : new Reply(200, out -> out.write(file));
    }

    private static byte[] read(String name) {
        try (InputStream in = open(name)) {
            if (in == null) {
                throw new HttpError(404, "No such file: the console's start page is /.");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable InputStream open(String name) throws IOException {
        Webjar library = LIBRARIES.get(name);
        if (library != null) {
            return StaticAssets.class.getResourceAsStream(library.resource());
        }
        return CONSOLE_FILES.matcher(name).matches()
                ? StaticAssets.class.getResourceAsStream("/io/odradek/http/console" + name)
                : null;
    }
}
