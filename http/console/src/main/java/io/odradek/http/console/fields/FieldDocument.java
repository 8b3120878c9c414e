package io.odradek.http.console.fields;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A key or value whose fields can be looked up. Each lookup is one pass over the text, and builds no tree. Immutable. */
public final class FieldDocument {
    /** The document of a null key or value. */
    public static final FieldDocument NULL = new FieldDocument("null", new BitSet(), false, null);

    private static final int DEPTH_MAX = 256;
    private static final Pattern JSON_START = Pattern.compile("\\s*+[{\\[\"]");
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
            .build();

    /** @param text a string without its quotes; anything else as JSON */
    public record Value(JsonToken kind, String text) {}

    private final @Nullable String text;
    private final BitSet unions;
    private final boolean protobuf;

    /** Why the text has no fields; null if it is JSON. */
    private final @Nullable String problem;

    private FieldDocument(@Nullable String text, BitSet unions, boolean protobuf, @Nullable String problem) {
        this.text = text;
        this.unions = unions;
        this.protobuf = protobuf;
        this.problem = problem;
    }

    /** Text that is not JSON has no fields, but can be compared as a whole. */
    public static FieldDocument ofText(String text) {
        String json = text.startsWith("\uFEFF") ? text.substring(1) : text;
        return JSON_START.matcher(json).lookingAt()
                ? ofJson(json, new BitSet(), false)
                : new FieldDocument(text, new BitSet(), false, "is not JSON");
    }

    /** @param unions the positions of the objects that only wrap the value of an Avro union */
    public static FieldDocument ofJson(String json, BitSet unions, boolean protobuf) {
        return new FieldDocument(json, unions, protobuf, check(json));
    }

    /** @param problem completes the sentence "The value ..." */
    public static FieldDocument unreadable(String problem) {
        return new FieldDocument(null, new BitSet(), false, problem);
    }

    private static @Nullable String check(String json) {
        try (JsonParser parser = JSON.createParser(json)) {
            return parser.nextToken() != null && parser.skipChildren().nextToken() == null ? null : "is not JSON";
        } catch (StreamConstraintsException _) {
            return "has more than %d levels, or too long a name or number".formatted(DEPTH_MAX);
        } catch (IOException _) {
            return "is not JSON";
        }
    }

    /** Why the path cannot be looked up; null if it can, even if there is no such field. */
    public @Nullable String problem(FieldPath path) {
        return text != null && path.steps().isEmpty() ? null : problem;
    }

    /**
     * Tests the values at a path in order, until one passes. A name applies to every item of an array.
     *
     * @param items whether an array at the end of the path stands for its items too
     */
    public boolean anyMatch(FieldPath path, boolean items, Predicate<Value> test) {
        if (text == null || problem != null) {
            return text != null && path.steps().isEmpty() && test.test(new Value(JsonToken.VALUE_STRING, text));
        }
        try (JsonParser parser = JSON.createParser(text)) {
            parser.nextToken();
            return new Lookup(text, parser, path.steps(), items, test).visit(0);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read JSON that was checked", e);
        }
    }

    /** Each method starts at a value's first token and, unless it returns true, ends at its last. */
    private final class Lookup {
        private final String json;
        private final JsonParser parser;
        private final List<FieldPath.Step> steps;
        private final boolean items;
        private final Predicate<Value> test;

        Lookup(String json, JsonParser parser, List<FieldPath.Step> steps, boolean items, Predicate<Value> test) {
            this.json = json;
            this.parser = parser;
            this.steps = steps;
            this.items = items;
            this.test = test;
        }

        boolean visit(int step) throws IOException {
            boolean arrived = step == steps.size();
            if (parser.isExpectedStartObjectToken()) {
                boolean union = !unions.isEmpty() && unions.get(position());
                if (union || !arrived) {
                    return members(step, union);
                }
            } else if (parser.isExpectedStartArrayToken() && (items || !arrived)) {
                return items(step, arrived ? -1 : steps.get(step).index());
            }
            return arrived && test.test(value());
        }

        /** A path may name a union's branch, or leave it out. */
        private boolean members(int step, boolean union) throws IOException {
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                boolean named = step < steps.size()
                        && (name.equals(steps.get(step).name())
                                || (protobuf && name.equals(steps.get(step).camelCase())));
                if (!named && !union) {
                    parser.skipChildren();
                } else if (visit(named ? step + 1 : step)) {
                    return true;
                }
            }
            return false;
        }

        private boolean items(int step, int index) throws IOException {
            for (int i = 0; parser.nextToken() != JsonToken.END_ARRAY; i++) {
                if (index >= 0 && index != i) {
                    parser.skipChildren();
                } else if (visit(index >= 0 ? step + 1 : step)) {
                    return true;
                }
            }
            return false;
        }

        private Value value() throws IOException {
            JsonToken kind = parser.currentToken();
            if (kind.isScalarValue()) {
                return new Value(kind, parser.getText());
            }
            int start = position();
            parser.skipChildren();
            return new Value(kind, json.substring(start, position() + 1));
        }

        private int position() {
            return (int) parser.currentTokenLocation().getCharOffset();
        }
    }
}
