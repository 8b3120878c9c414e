package io.odradek.http.console.fields;

/** One record, as a filter expression sees it. */
public interface FieldSource {
    /** The key or value in which the path starts. */
    FieldDocument document(FieldPath path);
}
