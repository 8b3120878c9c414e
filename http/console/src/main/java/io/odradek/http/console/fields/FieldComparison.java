package io.odradek.http.console.fields;

import com.fasterxml.jackson.core.JsonToken;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares a field with a constant. Numbers compare exactly, also those in strings, as Protobuf prints its int64. Pure. */
final class FieldComparison {
    private static final int NUMBER_CHARS_MAX = 1000;
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d{1,9})?");

    enum Operator {
        EQUAL,
        NOT_EQUAL,
        LESS,
        AT_MOST,
        GREATER,
        AT_LEAST,
        CONTAINS;

        boolean orders() {
            return this != EQUAL && this != NOT_EQUAL && this != CONTAINS;
        }
    }

    private final FieldPath path;
    private final Operator operator;
    private final @Nullable String constant;
    private final @Nullable BigDecimal number;
    private final boolean quoted;

    /** @param constant null for the constant null, which a missing field equals too */
    FieldComparison(FieldPath path, Operator operator, @Nullable String constant, boolean quoted) {
        this.path = path;
        this.operator = operator;
        this.constant = constant;
        this.number = constant == null ? null : number(constant);
        this.quoted = quoted;
    }

    static @Nullable BigDecimal number(String text) {
        return text.length() <= NUMBER_CHARS_MAX && NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    }

    /** False, whatever the operator, if the field cannot be looked up. */
    boolean test(FieldSource record) {
        FieldDocument document = record.document(path);
        if (document.problem(path) != null) {
            return false;
        }
        String wanted = constant;
        boolean found = wanted == null
                ? !document.anyMatch(path, false, value -> value.kind() != JsonToken.VALUE_NULL)
                : document.anyMatch(path, operator != Operator.CONTAINS, value -> matches(value, wanted));
        return found != (operator == Operator.NOT_EQUAL);
    }

    private boolean matches(FieldDocument.Value value, String wanted) {
        if (value.kind() == JsonToken.VALUE_NULL) {
            return false;
        }
        if (operator == Operator.CONTAINS) {
            return value.text().contains(wanted);
        }
        if (value.kind().isNumeric() || (number != null && !quoted)) {
            BigDecimal actual = number(value.text());
            return actual != null && number != null && accepts(actual.compareTo(number));
        }
        return value.kind().isScalarValue() && accepts(value.text().compareTo(wanted));
    }

    private boolean accepts(int order) {
        return switch (operator) {
            case EQUAL, NOT_EQUAL, CONTAINS -> order == 0;
            case LESS -> order < 0;
            case AT_MOST -> order <= 0;
            case GREATER -> order > 0;
            case AT_LEAST -> order >= 0;
        };
    }
}
