package io.odradek.http.console.export;

import com.fasterxml.jackson.core.JsonToken;
import io.odradek.common.schemas.client.FieldType;
import io.odradek.http.console.fields.FieldDocument.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;
import org.jspecify.annotations.Nullable;

/**
 * One row of CSV (RFC 4180) whose text stays text in a spreadsheet. Quotes do not achieve that, so an apostrophe precedes
 * whatever would be run as a formula, converted or rounded. Confined to one row.
 */
public final class SpreadsheetCsv {
    /** Excel's cells hold 32,767 characters, and the rest of a longer one can start a new row. */
    public static final int CELL_CHARS_MAX = 32_000;

    private static final int EXACT_DIGITS_MAX = 15;
    private static final int CONVERTED_CHARS_MAX = 400;

    private static final Pattern EXPONENT = Pattern.compile("[eE].*");
    private static final Pattern TRAILING_ZEROS = Pattern.compile("(\\.\\d*[1-9])0++$|\\.0++$");
    private static final Pattern INSIGNIFICANT = Pattern.compile("^[-0.]++|\\.");

    private static final String FORMULA = "[\\s\\p{Z}\\p{C}\"]*+[-=+@－＝＋＠]";
    private static final Pattern NEEDS_MARK = Pattern.compile("['\t\r\n#]|" + FORMULA);

    /**
     * Where the list separator is a semicolon, a spreadsheet ignores our quotes, and starts cells after these characters.
     * The look-ahead stops at the next of them, which keeps the search linear.
     */
    private static final Pattern INNER_FORMULA =
            Pattern.compile("[;\t\r\n](?=[\\s\\p{Z}\\p{C}\"&&[^\t\r\n]]*+[-=+@－＝＋＠])");

    /** Nothing checks a JSON Schema's format, so such a field can hold any text. */
    private static final Pattern TIME_START = Pattern.compile("\\d{4}-\\d\\d-\\d\\d|\\d\\d:\\d\\d:");

    private static final Pattern LOOKS_LIKE_VALUE = Pattern.compile(
            "\\s*+(?:true|false)\\s*+|(?=\\D*+\\d)(?:[\\d\\s\\p{Z}\\p{Sc}.,:/()%+-]|[ap]m?+(?![a-z])|e(?![a-z])"
                    + "|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}+)++",
            Pattern.CASE_INSENSITIVE);

    private static final CSVFormat QUOTED =
            CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL).get();

    private final StringBuilder row = new StringBuilder();
    private int cells;
    private boolean cut;

    /** A missing field and null are empty. */
    void value(@Nullable Value value) {
        if (value == null || value.kind() == JsonToken.VALUE_NULL) {
            text(null);
        } else if (value.kind().isNumeric()) {
            number(value.text());
        } else if (value.kind().isBoolean()) {
            print(CSVFormat.RFC4180, value.text());
        } else {
            boolean isTime = value.type().kind() == FieldType.Kind.TEMPORAL
                    && TIME_START.matcher(value.text()).lookingAt();
            add(value.text(), !isTime && looksLikeValue(value.text()));
        }
    }

    /** @param number as JSON writes it */
    void number(String number) {
        String digits = TRAILING_ZEROS
                .matcher(EXPONENT.matcher(number).replaceFirst(""))
                .replaceFirst("$1");
        if (INSIGNIFICANT.matcher(digits).replaceAll("").length() <= EXACT_DIGITS_MAX) {
            print(CSVFormat.RFC4180, number);
        } else {
            add(number, true);
        }
    }

    void text(@Nullable String text) {
        if (text == null) {
            print(CSVFormat.RFC4180, null);
        } else {
            add(text, looksLikeValue(text));
        }
    }

    private static boolean looksLikeValue(String text) {
        return text.length() <= CONVERTED_CHARS_MAX
                && LOOKS_LIKE_VALUE.matcher(text).matches();
    }

    private void add(String text, boolean marked) {
        String head = text.substring(0, Math.min(text.length(), CELL_CHARS_MAX + 1));
        String cell = (marked || NEEDS_MARK.matcher(head).lookingAt() ? "'" : "")
                + INNER_FORMULA.matcher(head).replaceAll("$0'");
        if (cell.length() > CELL_CHARS_MAX) {
            cut = true;
            int end = CELL_CHARS_MAX - (Character.isHighSurrogate(cell.charAt(CELL_CHARS_MAX - 1)) ? 1 : 0);
            cell = cell.substring(0, end) + "…";
        }
        print(QUOTED, cell);
    }

    private void print(CSVFormat format, @Nullable String cell) {
        try {
            format.print(cell, row, cells++ == 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean hasCutCell() {
        return cut;
    }

    @Override
    public String toString() {
        return row + QUOTED.getRecordSeparator();
    }
}
