package io.odradek.http.console.http;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** One page of a filtered list in the web console. Pure. */
public record ListPage<T>(List<T> rows, int total, int page, int pageSize) {
    private static final int ROWS = 25;

    /**
     * Filters by the parameter {@code q}, whose words must all occur in a row's text, and selects the zero-based
     * {@code page}.
     */
    public static <T> ListPage<T> of(Stream<T> sorted, Function<T, String> text, RequestParams params) {
        List<String> words = List.of(params.text("q").toLowerCase(Locale.ROOT).split("\\s+", 16));
        List<T> found = !params.has("q")
                ? sorted.toList()
                : sorted.filter(row -> words.stream().allMatch(text.apply(row).toLowerCase(Locale.ROOT)::contains))
                        .toList();
        int page = Math.min(params.has("page") ? params.index("page") : 0, Math.max(0, found.size() - 1) / ROWS);
        return new ListPage<>(
                found.subList(page * ROWS, Math.min(found.size(), (page + 1) * ROWS)), found.size(), page, ROWS);
    }

    public <R> ListPage<R> map(Function<T, R> row) {
        return new ListPage<>(rows.stream().map(row).toList(), total, page, pageSize);
    }
}
