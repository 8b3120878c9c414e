package io.odradek.common.undelete;

import io.odradek.common.id.KafkaUuid;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a deleted topic in a request, as {@code deleted:NAME:ID}. The id selects one of the topics that had the
 * name; the name selects the ACLs.
 */
public record DeletedTopicAddress(String name, UUID id) {
    private static final String PREFIX = "deleted:";
    private static final Pattern FORMAT = Pattern.compile(PREFIX + "([a-zA-Z0-9._-]{1,249}):([a-zA-Z0-9_-]{22})");

    /** Empty for any other text, including every legal topic name. */
    public static Optional<DeletedTopicAddress> parse(@Nullable String text) {
        if (text == null || !text.startsWith(PREFIX)) {
            return Optional.empty();
        }
        Matcher parts = FORMAT.matcher(text);
        return parts.matches()
                ? Optional.of(new DeletedTopicAddress(parts.group(1), KafkaUuid.parse(parts.group(2))))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return PREFIX + name + ":" + KafkaUuid.print(id);
    }
}
