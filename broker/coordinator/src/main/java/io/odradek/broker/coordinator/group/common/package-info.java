/**
 * What the group protocols have in common: the group table, memory budgets, settings and errors. Pure. Offsets and
 * admin APIs see every type only as a {@link Group}. Read it, then {@link GroupTable}.
 */
@NullMarked
package io.odradek.broker.coordinator.group.common;

import org.jspecify.annotations.NullMarked;
