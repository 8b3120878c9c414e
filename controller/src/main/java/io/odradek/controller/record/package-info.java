/** Factories for metadata records. Pure; makes no decisions. */
@NullMarked
package io.odradek.controller.record;

import org.jspecify.annotations.NullMarked;
