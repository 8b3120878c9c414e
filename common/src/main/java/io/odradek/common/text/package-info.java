/**
 * Reads text files that users edit, such as {@code server.properties}, in the encodings that common editors and
 * spreadsheets save. Read {@link TextFile}, then {@link PropertiesFile}.
 */
@NullMarked
package io.odradek.common.text;

import org.jspecify.annotations.NullMarked;
