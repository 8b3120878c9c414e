package io.odradek.tools.explain.facts;

/**
 * Something that could not be learned.
 *
 * @param denied whether for want of rights
 */
public record MissingFact(String what, String reason, boolean denied) {}
