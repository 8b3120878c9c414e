/** Which configs and feature levels may be set. Begin with {@link ConfigRules}. */
@NullMarked
package io.odradek.controller.state.config;

import org.jspecify.annotations.NullMarked;
