package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;
import static io.odradek.tools.cli.Json.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistoryQuery;
import io.odradek.common.history.HistorySubject;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.HttpError;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.history.HistoryClient;
import io.odradek.tools.history.HistoryResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The web console's handler for the event history of {@code kafka-explain.sh --history}. Thread-safe: it runs one query
 * at a time, because each holds events from every node.
 */
public final class HistoryPage {
    private static final int LIMIT = 1_000;
    private static final int GAPS_SHOWN = 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long DEFAULT_PERIOD_MS = TimeUnit.DAYS.toMillis(1);

    private final Semaphore permit = new Semaphore(1, true);

    public Object handle(UserContext context, RequestParams params) throws InterruptedException {
        HistoryQuery query = query(params, System.currentTimeMillis());
        if (!permit.tryAcquire(UserContext.TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
            throw ConsoleErrors.busy();
        }
        try {
            return json(query, HistoryClient.query(context.clientConfig(), query, TIMEOUT), params);
        } catch (IOException e) {
            throw new HttpError(502, "Failed to read the history: " + Launcher.errorMessage(e));
        } finally {
            permit.release();
        }
    }

    /** The period ends at {@code until} or now, and starts at {@code since} or {@code lastMs} before its end. */
    static HistoryQuery query(RequestParams params, long nowMs) {
        long toMs = params.has("until") ? params.number("until", 0, Long.MAX_VALUE) : nowMs;
        long periodMs = params.has("lastMs") ? params.number("lastMs", 1, Long.MAX_VALUE) : DEFAULT_PERIOD_MS;
        long fromMs = params.has("since") ? params.number("since", 0, Long.MAX_VALUE) : Math.max(0, toMs - periodMs);
        if (fromMs > toMs) {
            throw ConsoleErrors.invalid("The period ends before it starts: choose an earlier start.");
        }
        return new HistoryQuery(params.has("about") ? subject(params) : null, -1, fromMs, toMs, LIMIT);
    }

    private static HistorySubject subject(RequestParams params) {
        return switch (params.choice("about", HistorySubject.Type.class)) {
            case CLUSTER -> HistorySubject.CLUSTER;
            case BROKER -> HistorySubject.broker(params.index("name"));
            case TOPIC -> HistorySubject.topic(params.name("name").strip());
            case GROUP -> HistorySubject.group(params.name("name"));
            case TRANSACTIONAL_ID -> HistorySubject.transactionalId(params.name("name"));
        };
    }

    static ObjectNode json(HistoryQuery query, HistoryResult result, RequestParams params) {
        Map<String, @Nullable Object> older = null;
        if (result.truncated() && !result.events().isEmpty()) {
            long oldestMs = result.events().getFirst().timeMs();
            // The next period repeats the oldest millisecond, unless that alone filled this one.
            long olderToMs = Math.max(query.fromMs(), Math.min(oldestMs, query.toMs() - 1));
            older = object("limit", query.limit(), "truncatedAt", oldestMs, "olderToMs", olderToMs);
        }
        return merge(
                ListPage.of(result.events().reversed().stream(), HistoryPage::searchText, params)
                        .map(HistoryPage::row),
                older,
                new Period(
                        query.fromMs(),
                        query.toMs(),
                        result.nodes(),
                        result.gaps().size(),
                        result.gaps().stream()
                                .limit(GAPS_SHOWN)
                                .map(gap -> new Gap(gap.fromMs(), gap.toMs(), gap.message()))
                                .toList()));
    }

    private static String searchText(HistoryEvent event) {
        return String.join(
                " ",
                event.kind(),
                event.subject().name() + (event.partition() < 0 ? "" : "-" + event.partition()),
                event.oldValue(),
                event.newValue(),
                event.cause(),
                event.detail(),
                event.principal());
    }

    private static Row row(HistoryEvent event) {
        return new Row(
                event.timeMs(),
                event.kind(),
                event.subject().type().label(),
                event.subject().name(),
                known(event.partition()),
                event.oldValue(),
                event.newValue(),
                event.cause(),
                event.detail(),
                event.principal(),
                known(event.node()));
    }

    private static @Nullable Integer known(int number) {
        return number == HistoryEvent.NONE ? null : number;
    }

    record Gap(long fromMs, long toMs, String message) {}

    record Row(
            long timeMs,
            String kind,
            String about,
            String name,
            @Nullable Integer partition,
            String oldValue,
            String newValue,
            String cause,
            String detail,
            String principal,
            @Nullable Integer node) {}

    record Period(long fromMs, long toMs, List<Integer> nodes, int gapCount, List<Gap> gaps) {}
}
