/**
 * The interfaces between the tools and the schema registry's client, which a separate class loader loads from
 * {@code libs/schemas}. They use only the JDK. Begin with {@link SchemaClient}.
 */
@NullMarked
package io.odradek.common.schemas.client;

import org.jspecify.annotations.NullMarked;
