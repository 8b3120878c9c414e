package io.odradek.tools.web.http;

import static java.util.Objects.requireNonNull;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** The pages' files, ours and the webjars', each read once. Thread-safe by its map. */
public final class Assets {
    private static final Pattern OWN = Pattern.compile("(/pages|/parts)?/[a-z-]+\\.(html|js|css|svg)");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");
    private static final Map<String, Webjar> LIBRARIES = Map.of(
            "/lib/preact.js", new Webjar("preact", "dist/preact.umd.js"),
            "/lib/hooks.js", new Webjar("preact", "hooks/dist/hooks.umd.js"),
            "/lib/htm.js", new Webjar("org.mvnpm", "_static", "htm", "dist/htm.umd.js"),
            "/lib/uplot.js", new Webjar("uplot", "dist/uPlot.esm.js"),
            "/lib/uplot.css", new Webjar("uplot", "dist/uPlot.min.css"),
            "/lib/bootstrap.css", new Webjar("bootstrap", "dist/css/bootstrap.min.css"));

    private record Webjar(String group, String folder, String name, String file) {
        Webjar(String name, String file) {
            this("org.webjars.npm", "webjars", name, file);
        }

        /** The version is part of the path, and only the pom is to know it. */
        String resource() throws IOException {
            try (InputStream in =
                    Assets.class.getResourceAsStream("/META-INF/maven/" + group + "/" + name + "/pom.properties")) {
                if (in == null) {
                    throw new Refusal(
                            500, "The jar of " + name + " is missing: restore libs/console/ from the distribution.");
                }
                var pom = new Properties();
                pom.load(in);
                return "/META-INF/resources/%s/%s/%s/%s".formatted(folder, name, pom.getProperty("version"), file);
            }
        }
    }

    private final Map<String, byte[]> files = new ConcurrentHashMap<>();

    public void serve(HttpExchange exchange, String path) throws IOException {
        if (!Set.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
            exchange.getResponseHeaders().set("Allow", "GET, HEAD");
            throw new Refusal(405, "Files are only read: use GET.");
        }
        String name = path.equals("/") ? "/index.html" : path;
        byte[] file = files.computeIfAbsent(name, Assets::read);
        var sum = new CRC32();
        sum.update(file);
        String tag = "\"" + Long.toHexString(sum.getValue()) + "\"";
        exchange.getResponseHeaders().set("ETag", tag);
        exchange.getResponseHeaders().set("Cache-Control", "no-cache");
        boolean known = tag.equals(exchange.getRequestHeaders().getFirst("If-None-Match"));
        Exchanges.send(
                exchange,
                known ? 304 : 200,
                requireNonNull(TYPES.get(name.substring(name.lastIndexOf('.') + 1))),
                file);
    }

    private static byte[] read(String name) {
        try (InputStream in = open(name)) {
            if (in == null) {
                throw new Refusal(404, "There is no such file: the console begins at /.");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable InputStream open(String name) throws IOException {
        Webjar library = LIBRARIES.get(name);
        if (library != null) {
            return Assets.class.getResourceAsStream(library.resource());
        }
        return OWN.matcher(name).matches() ? Assets.class.getResourceAsStream("/io/odradek/tools/web" + name) : null;
    }
}
