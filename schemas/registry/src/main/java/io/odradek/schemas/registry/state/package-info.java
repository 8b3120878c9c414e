/**
 * The state that results from replaying {@code _schemas}. One thread applies records, and any thread may read. Read
 * {@link RegistryState}, then {@link RecordApplier}.
 */
@NullMarked
package io.odradek.schemas.registry.state;

import org.jspecify.annotations.NullMarked;
