package io.odradek.config.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One term of {@code iceberg.partition.spec}, such as {@code bucket(16, id)}.
 *
 * @param transform Iceberg's name for it
 * @param width the number of a bucket or truncate transform; otherwise 0
 * @param column with dots between nested names
 */
public record PartitionTerm(String transform, int width, String column) {
    static final String RANGE =
            "a list in parentheses of COLUMN, year(COLUMN), month(COLUMN), day(COLUMN), hour(COLUMN), bucket(N, COLUMN) and truncate(N, COLUMN)";

    private static final int TERMS_MAX = 8;
    private static final String IDENTITY = "identity";
    private static final String COLUMN = "\\s*([^\\s(),]{1,255})\\s*";
    private static final Pattern TERM = Pattern.compile("(?i)\\G(?:\\s*(identity|year|month|day|hour)s?\\s*\\(" + COLUMN
            + "\\)|\\s*(bucket|truncate)\\s*\\(\\s*([1-9]\\d{0,8})\\s*," + COLUMN + "\\)|" + COLUMN
            + ")\\s*(?:,(?!$)|$)");

    /** The outer parentheses may be missing, and empty ones mean no partitions. */
    static List<PartitionTerm> parse(String text) {
        String list =
                (text.startsWith("(") && text.endsWith(")") ? text.substring(1, text.length() - 1) : text).strip();
        List<PartitionTerm> terms = new ArrayList<>();
        Matcher term = TERM.matcher(list);
        int end = 0;
        while (term.find()) {
            end = term.end();
            terms.add(of(term));
        }
        if (end < list.length()) {
            throw new IllegalArgumentException("it must be " + RANGE + ".");
        }
        if (terms.size() > TERMS_MAX
                || terms.stream().map(PartitionTerm::column).distinct().count() < terms.size()) {
            throw new IllegalArgumentException("it may have " + TERMS_MAX + " terms, each of another column.");
        }
        return List.copyOf(terms);
    }

    private static PartitionTerm of(Matcher term) {
        if (term.group(1) != null) {
            return new PartitionTerm(term.group(1).toLowerCase(Locale.ROOT), 0, term.group(2));
        }
        return term.group(3) != null
                ? new PartitionTerm(
                        term.group(3).toLowerCase(Locale.ROOT), Integer.parseInt(term.group(4)), term.group(5))
                : identity(term.group(6));
    }

    public static PartitionTerm identity(String column) {
        return new PartitionTerm(IDENTITY, 0, column);
    }

    public boolean isIdentity() {
        return transform.equals(IDENTITY);
    }

    public static String format(List<PartitionTerm> terms) {
        return terms.stream().map(PartitionTerm::toString).collect(Collectors.joining(", ", "(", ")"));
    }

    @Override
    public String toString() {
        return isIdentity() ? column : transform + "(" + (width == 0 ? "" : width + ", ") + column + ")";
    }
}
