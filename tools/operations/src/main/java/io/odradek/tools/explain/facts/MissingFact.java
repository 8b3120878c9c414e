package io.odradek.tools.explain.facts;

/**
 * A fact that a diagnosis could not collect, and the reason.
 *
 * @param denied whether the reason is a missing permission
 */
public record MissingFact(String what, String reason, boolean denied) {}
