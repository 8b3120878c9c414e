/** What the group protocols have in common: the group table, memory budgets, settings and errors. Pure. */
@NullMarked
package io.odradek.broker.coordinator.group.common;

import org.jspecify.annotations.NullMarked;
