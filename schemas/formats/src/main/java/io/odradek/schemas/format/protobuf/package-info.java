/**
 * Protobuf schemas. {@link ProtobufFormat} is the entry point. Wire parses {@code .proto} text and protobuf-java builds
 * the descriptors. Payloads are read and written in the wire format directly. {@code JsonFormat} would not keep our
 * results: its errors quote values instead of naming the field, it fails on an Any of an unknown type, and it escapes
 * HTML.
 */
@NullMarked
package io.odradek.schemas.format.protobuf;

import org.jspecify.annotations.NullMarked;
