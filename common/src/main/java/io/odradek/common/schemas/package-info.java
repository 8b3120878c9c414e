/**
 * The interfaces between a node and the schema modules, which a separate class loader loads from {@code libs/schemas}.
 * They use only the JDK. The node calls a {@link SchemaService}, and gives it a {@link SchemaLog}.
 */
@NullMarked
package io.odradek.common.schemas;

import org.jspecify.annotations.NullMarked;
