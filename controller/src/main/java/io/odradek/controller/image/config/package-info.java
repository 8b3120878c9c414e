/**
 * Declares every config key once: {@link io.odradek.controller.image.config.ConfigKey} for brokers, controllers and the
 * cluster, {@link io.odradek.controller.image.config.ResourceKey} for topics. Controllers validate changes against
 * these declarations, brokers read their values through them, and the configuration reference is generated from them.
 * Nothing here acts on a value.
 */
@NullMarked
package io.odradek.controller.image.config;

import org.jspecify.annotations.NullMarked;
