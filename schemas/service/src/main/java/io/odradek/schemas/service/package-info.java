/** Assembles the registry, its listeners and record validation for a node. */
@NullMarked
package io.odradek.schemas.service;

import org.jspecify.annotations.NullMarked;
