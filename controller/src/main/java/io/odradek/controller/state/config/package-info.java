/** Which configs and feature levels may be set. */
@NullMarked
package io.odradek.controller.state.config;

import org.jspecify.annotations.NullMarked;
