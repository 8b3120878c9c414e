package io.odradek.common.schemas.client;

/**
 * A reference to a version of a subject.
 *
 * @param name what the referring text calls it
 */
public record SchemaLink(String name, String subject, int version) {
    /** The subject's full name: unless it names a context, it is in that of {@code referrer}. */
    public String subjectFrom(String referrer) {
        return subject.startsWith(":.") ? subject : contextOf(referrer) + subject;
    }

    /** The prefix {@code :.CONTEXT:} of a subject; empty if it has none. */
    public static String contextOf(String subject) {
        return subject.startsWith(":.") ? subject.substring(0, subject.indexOf(':', 1) + 1) : "";
    }
}
