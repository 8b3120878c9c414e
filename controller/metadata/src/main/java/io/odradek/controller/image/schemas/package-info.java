/** What the schema registry keeps in the metadata, because it must outlast the registry's topic. */
@NullMarked
package io.odradek.controller.image.schemas;

import org.jspecify.annotations.NullMarked;
