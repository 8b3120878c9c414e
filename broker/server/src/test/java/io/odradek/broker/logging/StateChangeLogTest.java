package io.odradek.broker.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySink;
import io.odradek.common.history.HistorySubject;
import io.odradek.controller.image.event.CauseCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.ILoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

final class StateChangeLogTest {
    private static final long NOW_MS = System.currentTimeMillis() + 3_600_000;
    private static final long SECOND = 1_000_000_000;

    private final List<String> lines = new ArrayList<>();
    private final List<HistoryEvent> history = new ArrayList<>();
    private final ILoggerFactory loggers = CapturingLogger::new;
    private final StateChangeLog log = new StateChangeLog(new ListSink(), loggers, NOW_MS);
    private boolean debug;

    private static HistoryEvent leaderChanged(String topic, int partition) {
        return CauseCode.SESSION_CLOSED
                .because("the session stream of broker 1 closed")
                .event(NOW_MS, EventKind.LEADER_CHANGED, HistorySubject.topic(topic))
                .partition(partition)
                .leaderEpoch(4)
                .change("1", Integer.toString(2 + partition % 2))
                .build();
    }

    private static HistoryEvent joined(String group) {
        return CauseCode.MEMBER_JOINED
                .because("")
                .by("User:anna")
                .event(NOW_MS, EventKind.MEMBER_JOINED, HistorySubject.group(group))
                .change("", "m")
                .build();
    }

    private static List<HistoryEvent> failover() {
        return IntStream.range(0, 10_000)
                .mapToObj(i -> leaderChanged("t" + i / 100, i % 100))
                .toList();
    }

    private void batch(long timeMs, List<HistoryEvent> events) {
        log.recordMetadata(new HistorySink.MetadataChange(6, 7, timeMs, events.size(), () -> events));
    }

    /** Ends the log, and runs its task on this thread. */
    private void drain() {
        Thread.currentThread().interrupt(); // So that close() does not wait for a task that has not begun.
        log.close();
        assertTrue(Thread.interrupted());
        log.start(Runnable::run);
    }

    @Test
    void aLineHasTheObjectTheValuesThePrincipalAndTheCause() {
        batch(NOW_MS, List.of(leaderChanged("orders", 0)));
        log.record(joined("a'b\n$1 {new}"));
        drain();
        assertEquals(
                List.of(
                        "INFO state.change.logger Changed the leader of orders-0 from 1 to 2 in leader epoch 4; cause:"
                                + " session-closed (the session stream of broker 1 closed)",
                        "INFO org.apache.kafka.coordinator.group.GroupMetadataManager Added a member to group"
                                + " 'a\\'b\\n$1 {new}': m; principal: User:anna; cause: member-joined"),
                lines);
    }

    @Test
    void aFailoverOfTenThousandPartitionsIsSummarisedButCompleteInTheHistory() {
        batch(NOW_MS, failover());
        drain();
        assertEquals(10_000, history.size());
        assertEquals(EventWriter.PARTITION_LINES_PER_BATCH + 1, lines.size());
        assertEquals(
                "INFO state.change.logger 9970 more leader-changed events of topic t0 (90), t1 (90), t2 (90), t3 (100), t4 (100),"
                        + " others (9500): 1 to 2 (4985), 1 to 3 (4985); cause: session-closed; see kafka-explain.sh --history",
                lines.getLast());
    }

    @Test
    void debugLevelLogsEveryPartition() {
        debug = true;
        batch(NOW_MS, failover());
        drain();
        assertEquals(10_000, lines.size());
    }

    @Test
    void theCallerDerivesNothing() {
        AtomicInteger derivations = new AtomicInteger();
        StateChangeLog withoutHistory = new StateChangeLog(HistorySink.NONE, loggers, NOW_MS);
        withoutHistory.recordMetadata(new HistorySink.MetadataChange(6, 7, NOW_MS, 1, () -> {
            derivations.incrementAndGet();
            return List.of();
        }));
        assertEquals(0, derivations.get());
    }

    @Test
    void aReplayedBatchReachesOnlyTheHistory() {
        batch(NOW_MS - 1, List.of(leaderChanged("orders", 0)));
        drain();
        assertEquals(List.of(), lines);
        assertEquals(1, history.size());
    }

    @Test
    void aChurningGroupHidesNoOtherGroup() {
        EventWriter writer = new EventWriter(loggers, 0);
        for (int i = 0; i < 100_000; i++) {
            writer.write(List.of(joined("noisy")), -1, i * SECOND / 10_000, NOW_MS);
        }
        writer.write(List.of(joined("quiet")), -1, 10 * SECOND, NOW_MS);
        assertEquals(EventRateLimiter.SUBJECT_BURST + 9 + 1, lines.size());
        assertTrue(lines.getLast().contains("'quiet'"));
        writer.writeSummaries(10 * SECOND);
        assertTrue(lines.getLast().contains("99791 more member-joined events of group noisy (99791)"), lines::getLast);
    }

    @Test
    void everNewGroupsAreLimitedAndHideNoLeaderChange() {
        EventWriter writer = new EventWriter(loggers, 0);
        for (int i = 0; i < 100_000; i++) {
            writer.write(List.of(joined("g" + i)), -1, 0, NOW_MS);
        }
        writer.write(List.of(leaderChanged("orders", 0)), 7, 0, NOW_MS);
        assertEquals(EventRateLimiter.KIND_BURST + 1, lines.size());
        assertTrue(lines.getLast().contains("orders-0"));
    }

    @Test
    void aStalledAppenderLosesLinesButNoHistory() {
        for (int i = 0; i < StateChangeLog.QUEUED_MAX + 5; i++) {
            log.record(joined("g"));
        }
        drain();
        assertEquals(StateChangeLog.QUEUED_MAX + 5, history.size());
        assertTrue(lines.stream().anyMatch(line -> line.startsWith("WARN state.change.logger Dropped 5 state")));
    }

    @Test
    void theManualListsEveryKindCauseAndLogger() throws IOException {
        String manual = Files.readString(Path.of("../../docs/operate/logging.md"));
        Stream<String> loggerNames = Stream.of(EventKind.values())
                .map(kind -> EventLoggers.nameOf(kind.code()))
                .map(name -> name.equals(EventLoggers.STATE_CHANGE) ? name : name.substring(name.lastIndexOf('.') + 1));
        List<String> missing = Stream.of(
                        Stream.of(EventKind.values()).map(EventKind::code),
                        Stream.of(CauseCode.values()).map(CauseCode::code),
                        loggerNames)
                .flatMap(names -> names)
                .filter(name -> !manual.contains(name + "`"))
                .toList();
        assertEquals(List.of(), missing);
        assertFalse(EventKind.of(HistoryEvent.LEADER_CHANGED).isEmpty());
    }

    private final class ListSink implements HistorySink {
        @Override
        public void record(HistoryEvent event) {
            history.add(event);
        }

        @Override
        public void recordMetadata(MetadataChange change) {
            history.addAll(change.events().get());
        }

        @Override
        public void recordMetadataSnapshot(long offset) {}
    }

    private final class CapturingLogger extends LegacyAbstractLogger {
        private static final long serialVersionUID = 1;

        CapturingLogger(String name) {
            this.name = name;
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level,
                @Nullable Marker marker,
                String pattern,
                Object @Nullable [] arguments,
                @Nullable Throwable thrown) {
            lines.add(level + " " + name + " " + MessageFormatter.basicArrayFormat(pattern, arguments));
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return "";
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return debug;
        }

        @Override
        public boolean isInfoEnabled() {
            return true;
        }

        @Override
        public boolean isWarnEnabled() {
            return true;
        }

        @Override
        public boolean isErrorEnabled() {
            return true;
        }
    }
}
