package io.odradek.tools.web.messages;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Confined to one request. One page of records from several partitions, merged by time, and the spans that are left. Page after
 * page yields every wanted record once, in the order of its partition, however little the reader's budget allows each time.
 */
final class Search {
    static final int PAGE = 50;

    record Result(List<Excerpt> found, List<Span> rest) {}

    private final SpanReader reader;
    private final boolean backward;
    private final Map<Integer, Span> rest = new LinkedHashMap<>();
    private Deque<Excerpt> page = new ArrayDeque<>();
    private boolean advanced;

    private Search(SpanReader reader, boolean backward) {
        this.reader = reader;
        this.backward = backward;
    }

    static Result run(SpanReader reader, List<Span> spans, boolean backward) {
        return new Search(reader, backward)
                .over(spans.stream().filter(span -> !span.isEmpty()).toList());
    }

    private Result over(List<Span> spans) {
        spans.forEach(span -> rest.put(span.partition(), span));
        for (Span span : spans) {
            if (mustStop()) {
                break;
            }
            Deque<Excerpt> found = new ArrayDeque<>();
            // To the back of the line: the next page begins with the partitions that had no turn.
            rest.remove(span.partition());
            rest.put(span.partition(), backward ? newest(span, found) : oldest(span, found));
            merge(found);
        }
        return new Result(
                List.copyOf(page),
                rest.values().stream().filter(span -> !span.isEmpty()).toList());
    }

    private boolean mustStop() {
        return advanced && reader.isSpent();
    }

    private Span oldest(Span span, Deque<Excerpt> found) {
        advanced = true;
        long next = reader.read(
                span,
                excerpt -> {
                    if (found.size() < PAGE) {
                        found.add(excerpt);
                    }
                },
                () -> found.size() == PAGE || mustStop());
        return span.within(found.size() == PAGE ? found.getLast().offset() + 1 : next, span.to());
    }

    /** Logs are read forward only, so this goes back in windows that double. One that is not finished does not count. */
    private Span newest(Span span, Deque<Excerpt> found) {
        long to = span.to();
        for (long width = PAGE; to > span.from() && found.size() < PAGE && !mustStop(); width *= 2) {
            Span window = span.within(to - width, to);
            Deque<Excerpt> last = new ArrayDeque<>();
            long next = reader.read(
                    window,
                    excerpt -> {
                        last.addFirst(excerpt);
                        if (found.size() + last.size() > PAGE) {
                            last.removeLast();
                        }
                    },
                    this::mustStop);
            if (next < to) {
                break;
            }
            advanced = true;
            found.addAll(last);
            to = found.size() == PAGE ? found.getLast().offset() : window.from();
        }
        return span.within(span.from(), to);
    }

    private void merge(Deque<Excerpt> found) {
        Deque<Excerpt> merged = new ArrayDeque<>();
        while (merged.size() < PAGE && !(page.isEmpty() && found.isEmpty())) {
            boolean takeFound = page.isEmpty() || (!found.isEmpty() && precedes(found.getFirst(), page.getFirst()));
            merged.add((takeFound ? found : page).removeFirst());
        }
        page.forEach(this::giveBack);
        found.forEach(this::giveBack);
        page = merged;
    }

    private boolean precedes(Excerpt a, Excerpt b) {
        return backward ? a.timestamp() > b.timestamp() : a.timestamp() < b.timestamp();
    }

    private void giveBack(Excerpt excerpt) {
        rest.computeIfPresent(
                excerpt.partition(),
                (p, span) -> new Span(
                        p, Math.min(span.from(), excerpt.offset()), Math.max(span.to(), excerpt.offset() + 1)));
    }
}
