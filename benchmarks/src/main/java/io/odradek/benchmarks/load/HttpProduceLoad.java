package io.odradek.benchmarks.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Posts one prepared body again and again, on connections that each wait for their response. */
public final class HttpProduceLoad {
    static {
        // The JDK keeps only 5 idle connections by default.
        System.setProperty("http.maxConnections", "1000");
    }

    private final URI uri;
    private final String contentType;
    private final byte[] body;
    private final int records;

    private HttpProduceLoad(URI uri, String contentType, String field, int records, IntFunction<String> record) {
        this.uri = uri;
        this.contentType = contentType;
        this.records = records;
        this.body = IntStream.range(0, records)
                .mapToObj(record)
                .collect(Collectors.joining(",", "{\"" + field + "\":[", "]}"))
                .getBytes(UTF_8);
    }

    /** A JSON object of exactly this size, at least 100 bytes, with a field for about every 25 bytes. */
    public static byte[] jsonValue(int bytes) {
        StringBuilder json = new StringBuilder("{");
        for (int i = 0; json.length() < bytes - 50; i++) {
            json.append("\"field%d\":%s,".formatted(i, i % 2 == 0 ? 1_234_567 * (i + 1L) : "\"some words of a text\""));
        }
        json.append("\"rest\":\"");
        json.repeat('x', bytes - json.length() - 2);
        return json.append("\"}").toString().getBytes(UTF_8);
    }

    public static HttpProduceLoad v2Binary(URI uri, byte[] value, int records) {
        String record = "{\"value\":\"" + Base64.getEncoder().encodeToString(value) + "\"}";
        return new HttpProduceLoad(uri, "application/vnd.kafka.binary.v2+json", "records", records, _ -> record);
    }

    public static HttpProduceLoad v2Json(URI uri, byte[] value, int records) {
        String record = "{\"value\":" + new String(value, UTF_8) + "}";
        return new HttpProduceLoad(uri, "application/vnd.kafka.json.v2+json", "records", records, _ -> record);
    }

    public static HttpProduceLoad v3Batch(URI uri, byte[] value, int records) {
        String data = "\"value\":{\"type\":\"BINARY\",\"data\":\""
                + Base64.getEncoder().encodeToString(value) + "\"}";
        return new HttpProduceLoad(
                uri, "application/json", "entries", records, i -> "{\"id\":\"" + i + "\"," + data + "}");
    }

    /** Returns the number of records sent. Each connection sends at least one request. */
    public long run(int connections, Duration duration) throws InterruptedException, ExecutionException {
        long start = System.nanoTime();
        Callable<Long> connection = () -> {
            long sent = 0;
            do {
                post();
                sent += records;
            } while (System.nanoTime() - start < duration.toNanos());
            return sent;
        };
        long total = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(connections)) {
            for (Future<Long> sent : threads.invokeAll(Collections.nCopies(connections, connection))) {
                total += sent.get();
            }
        }
        return total;
    }

    private void post() throws IOException {
        HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        request.setDoOutput(true);
        request.setReadTimeout(60_000);
        request.setRequestProperty("Content-Type", contentType);
        request.setFixedLengthStreamingMode(body.length);
        try (OutputStream out = request.getOutputStream()) {
            out.write(body);
        }
        try (InputStream in = request.getInputStream()) {
            in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
