package io.odradek.tools.explain.gather;

import io.odradek.common.http.ScraperGuard;
import io.odradek.tools.explain.facts.MetricSeries;
import io.odradek.tools.explain.facts.NodeAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the few time series that the diagnosis uses from a broker's {@code /metrics} endpoint, in bounded memory. */
final class MetricsScraper {
    private static final int MAX_LINE_BYTES = 2_048;
    private static final int MAX_SERIES = 5_000;
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*+)\"");

    private MetricsScraper() {}

    /** Blocks until the response ends or its virtual thread is interrupted. */
    static Map<MetricSeries, Double> from(NodeAddress address) throws IOException {
        var http = (HttpURLConnection)
                URI.create("http://" + address + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
        http.setInstanceFollowRedirects(false);
        String tokenFile = System.getenv("KAFKA_METRICS_TOKEN_LOCATION");
        if (tokenFile != null) {
            http.setRequestProperty("Authorization", "Bearer " + ScraperGuard.readToken(Path.of(tokenFile)));
        }
        try (InputStream body = http.getInputStream()) {
            Map<MetricSeries, Double> series = read(body);
            if (series.isEmpty()) {
                throw new IOException(address + " serves no broker metrics");
            }
            return series;
        } finally {
            http.disconnect();
        }
    }

    static Map<MetricSeries, Double> read(InputStream body) throws IOException {
        Map<MetricSeries, Double> series = new HashMap<>();
        byte[] chunk = new byte[8_192];
        byte[] line = new byte[MAX_LINE_BYTES];
        int length = 0;
        for (int count = body.read(chunk);
                count >= 0 && !Thread.currentThread().isInterrupted();
                count = body.read(chunk)) {
            for (int i = 0; i < count; i++) {
                if (chunk[i] == '\n') {
                    if (length < line.length && series.size() < MAX_SERIES) {
                        parseLine(new String(line, 0, length, StandardCharsets.UTF_8), series);
                    }
                    length = 0;
                } else if (length < line.length) {
                    line[length++] = chunk[i];
                }
            }
        }
        return Map.copyOf(series);
    }

    private static void parseLine(String line, Map<MetricSeries, Double> series) {
        for (MetricSeries.Kind kind : MetricSeries.Kind.values()) {
            if (line.startsWith(kind.metric())
                    && line.startsWith("{", kind.metric().length())) {
                Map<String, String> labels = new HashMap<>();
                LABEL.matcher(line)
                        .results()
                        .forEach(label ->
                                labels.put(label.group(1), label.group(2).translateEscapes()));
                series.put(new MetricSeries(kind, labels), Double.valueOf(line.substring(line.lastIndexOf('}') + 1)));
            }
        }
    }
}
