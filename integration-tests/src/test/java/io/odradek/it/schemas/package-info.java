/** Tests the schema registry, record validation and the REST proxy of real nodes. */
@NullMarked
package io.odradek.it.schemas;

import org.jspecify.annotations.NullMarked;
