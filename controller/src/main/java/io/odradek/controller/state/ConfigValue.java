package io.odradek.controller.state;

import io.odradek.config.ConfigSource;

/**
 * The effective value of a config.
 *
 * @param source where the value comes from
 */
public record ConfigValue(String name, String value, ConfigSource source) {}
