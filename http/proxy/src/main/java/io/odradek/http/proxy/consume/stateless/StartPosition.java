package io.odradek.http.proxy.consume.stateless;

import io.odradek.client.ClientLibrary;
import io.odradek.http.proxy.consume.support.QueryValues;
import io.odradek.http.proxy.fetch.Fetcher;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Where a read or a tail begins: the query parameter {@code offset} or {@code timestamp}. */
sealed interface StartPosition {
    record Earliest() implements StartPosition {}

    record Latest() implements StartPosition {}

    record AtOffset(long offset) implements StartPosition {}

    /** The first record with this timestamp or a later one; the end of the log if there is none. */
    record AtTime(long epochMs) implements StartPosition {}

    static Optional<StartPosition> of(Exchange exchange) {
        Optional<String> offset = exchange.query().text("offset");
        Optional<String> timestamp = exchange.query().text("timestamp");
        if (offset.isPresent() && timestamp.isPresent()) {
            throw new HttpError(400, "Give the query parameter offset or timestamp, not both.");
        }
        return offset.map(StartPosition::parseOffset).or(() -> timestamp.map(StartPosition::parseTime));
    }

    /** The offsets by partition. The fetcher must have described the topic. */
    default Map<Integer, Long> resolve(Fetcher fetcher, String topic, List<Integer> partitions)
            throws InterruptedException {
        return switch (this) {
            case Earliest _ -> fetcher.listOffsets(topic, partitions, ClientLibrary.EARLIEST);
            case Latest _ -> fetcher.listOffsets(topic, partitions, ClientLibrary.LATEST);
            case AtOffset at -> partitions.stream().collect(Collectors.toMap(each -> each, _ -> at.offset()));
            case AtTime at -> fetcher.offsetsAtTime(topic, partitions, at.epochMs());
        };
    }

    private static StartPosition parseOffset(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "earliest" -> new Earliest();
            case "latest" -> new Latest();
            default ->
                new AtOffset(QueryValues.parse(text)
                        .filter(offset -> offset >= 0)
                        .orElseThrow(() -> QueryValues.invalid("offset", text, "earliest, latest, or at least 0")));
        };
    }

    private static StartPosition parseTime(String text) {
        return new AtTime(QueryValues.parseTime(text)
                .orElseThrow(() -> QueryValues.invalid("timestamp", text, QueryValues.TIME_FORMS)));
    }
}
