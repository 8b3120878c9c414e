package io.odradek.schemas.registry.record;

import io.odradek.common.schemas.LogRecord;
import io.odradek.schemas.registry.model.QualifiedSubject;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What the bytes of an unreadable record still say about the id that it may have assigned.
 *
 * @param context null if no subject was found
 * @param id 0 if none was found
 * @param complete whether the whole number was found
 */
public record SalvagedId(@Nullable String context, int id, boolean complete) {
    private static final Pattern ID = Pattern.compile("\"id\" {0,9}: {0,9}\"?(\\d{1,10})(\\D?)");
    private static final Pattern SUBJECT = Pattern.compile("\"subject\" {0,9}: {0,9}\"([^\"]{0,2000})\"");

    public static SalvagedId from(LogRecord record) {
        String text = record.toString();
        Matcher subject = SUBJECT.matcher(text);
        String context =
                subject.find() ? QualifiedSubject.parse(subject.group(1)).context() : null;
        Matcher id = ID.matcher(text);
        if (!id.find() || Long.parseLong(id.group(1)) > Integer.MAX_VALUE) {
            return new SalvagedId(context, 0, false);
        }
        return new SalvagedId(
                context, Integer.parseInt(id.group(1)), !id.group(2).isEmpty());
    }
}
