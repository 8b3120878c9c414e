package io.odradek.controller.runtime;

import io.odradek.wire.plugin.Plugins;
import org.jspecify.annotations.Nullable;

/**
 * The authorizer and policies that a forwarded request must pass before the controller executes it.
 *
 * @param authorizer null without {@code authorizer.class.name}
 * @param plugins provides the topic and config policies
 */
public record ForwardChecks(ForwardAuthorizer.@Nullable Factory authorizer, Plugins plugins) {
    public static final ForwardChecks NONE = new ForwardChecks(null, Plugins.NONE);
}
