package io.odradek.broker.logging;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySubject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits the rate of log lines with token buckets: one for each kind of event, so that churn in groups hides no leader
 * change, and one for each group and transactional id, so that one client does not use up the lines of all others.
 * Confined to the logging thread.
 */
final class EventRateLimiter {
    static final int KIND_BURST = 1_000;
    static final int KIND_PER_SECOND = 10;
    static final int SUBJECT_BURST = 200;
    static final int SUBJECT_PER_SECOND = 1;

    private static final int SUBJECTS_MAX = 1_000;

    private final Map<String, Bucket> byKind = new HashMap<>();

    /** By hash code, because a group id can have 32 KB; least recently used first. */
    private final LinkedHashMap<Integer, Bucket> bySubject = new LinkedHashMap<>(16, 0.75f, true);

    private static final class Bucket {
        private final int burst;
        private final int perSecond;
        private double tokens;
        private long refilledNanos;

        Bucket(int burst, int perSecond, long nowNanos) {
            this.burst = burst;
            this.perSecond = perSecond;
            this.tokens = burst;
            this.refilledNanos = nowNanos;
        }

        boolean tryTake(long nowNanos) {
            tokens = Math.min(burst, tokens + (nowNanos - refilledNanos) / 1e9 * perSecond);
            refilledNanos = nowNanos;
            if (tokens < 1) {
                return false;
            }
            tokens--;
            return true;
        }
    }

    boolean allows(HistoryEvent event, long nowNanos) {
        return subjectAllows(event.subject(), nowNanos)
                && byKind.computeIfAbsent(event.kind(), _ -> new Bucket(KIND_BURST, KIND_PER_SECOND, nowNanos))
                        .tryTake(nowNanos);
    }

    private boolean subjectAllows(HistorySubject subject, long nowNanos) {
        if (subject.type() != HistorySubject.Type.GROUP && subject.type() != HistorySubject.Type.TRANSACTIONAL_ID) {
            return true;
        }
        Bucket bucket = bySubject.computeIfAbsent(
                subject.hashCode(), _ -> new Bucket(SUBJECT_BURST, SUBJECT_PER_SECOND, nowNanos));
        if (bySubject.size() > SUBJECTS_MAX) {
            bySubject.pollFirstEntry();
        }
        return bucket.tryTake(nowNanos);
    }
}
