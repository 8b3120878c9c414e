package io.odradek.http.console.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySubject;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.HttpError;
import io.odradek.tools.history.HistoryResult;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HistoryPageTest {
    @Test
    void aQueryKeepsTheSpacesOfAnIdAndRejectsAnInvertedPeriod() {
        var query = HistoryPage.query(new RequestParams("about=transactional-id&name=+a+&lastMs=100"), 1000);
        assertEquals(HistorySubject.transactionalId(" a "), query.subject());
        assertEquals(List.of(900L, 1000L), List.of(query.fromMs(), query.toMs()));
        assertThrows(HttpError.class, () -> HistoryPage.query(new RequestParams("since=5&until=4"), 1000));
    }

    private static Object olderToMs(long untilMs, long oldestMs) {
        var params = new RequestParams("since=0&until=" + untilMs);
        var event =
                HistoryEvent.builder(oldestMs, "kind", HistorySubject.CLUSTER).build();
        var result = new HistoryResult(List.of(event), true, List.of(), List.of(1));
        return String.valueOf(HistoryPage.json(HistoryPage.query(params, 0), result, params)
                .path("olderToMs")
                .asLong());
    }

    @Test
    void olderEventsCanBeReachedEvenIfOneMillisecondExceedsTheLimit() {
        assertEquals("70", olderToMs(100, 70));
        assertEquals("69", olderToMs(70, 70));
    }
}
