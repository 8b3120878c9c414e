/**
 * Avro. Apache Avro's library parses and prints schemas. Comparing schemas and walking payloads are done here, because
 * the library's versions can take exponential time, allocate what a length field demands, and load classes that a
 * schema names. Its JSON encoding is written here too: the library's decoder needs every field, and quotes values in
 * its errors. Begin with {@link AvroSchema}.
 */
@NullMarked
package io.odradek.schemas.format.avro;

import org.jspecify.annotations.NullMarked;
