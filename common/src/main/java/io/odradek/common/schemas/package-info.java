/**
 * The interfaces between a node and the schema modules, which a separate class loader loads from {@code libs/schemas}.
 * They use only the JDK.
 */
@NullMarked
package io.odradek.common.schemas;

import org.jspecify.annotations.NullMarked;
