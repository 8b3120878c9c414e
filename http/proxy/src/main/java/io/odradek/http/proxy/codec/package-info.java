/**
 * Converts keys and values between the JSON of a request or response and a record's bytes. Requests enter through
 * {@link EmbeddedData}, and responses through {@link RecordDecoder}.
 */
@NullMarked
package io.odradek.http.proxy.codec;

import org.jspecify.annotations.NullMarked;
