/**
 * Which configs and feature levels may be set. A feature that an earlier release would ignore is refused while such a
 * node is registered, and keeps it from registering afterwards. Begin with {@link ConfigRules}.
 */
@NullMarked
package io.odradek.controller.state.config;

import org.jspecify.annotations.NullMarked;
