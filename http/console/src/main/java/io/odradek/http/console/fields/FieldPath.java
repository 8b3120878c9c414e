package io.odradek.http.console.fields;

import io.odradek.common.schemas.client.SchemaPart;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The place of a field in a record's key or value. Pure.
 *
 * @param title the path as the user wrote it
 * @param steps empty for the whole key or value
 */
public record FieldPath(String title, SchemaPart part, List<Step> steps) {
    /**
     * @param camelCase the name as Protobuf's JSON mapping prints it
     * @param index -1 unless the name is a number, which also selects an array's item
     */
    public record Step(String name, String camelCase, int index) {
        private static final Pattern UNDERSCORE = Pattern.compile("_+(.?)");

        static Step of(String name) {
            return new Step(
                    name,
                    UNDERSCORE
                            .matcher(name)
                            .replaceAll(next ->
                                    Matcher.quoteReplacement(next.group(1).toUpperCase(Locale.ROOT))),
                    name.matches("\\d{1,9}") ? Integer.parseInt(name) : -1);
        }
    }
}
