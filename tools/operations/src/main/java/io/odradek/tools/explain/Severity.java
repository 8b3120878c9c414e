package io.odradek.tools.explain;

import java.util.Locale;

/** The severity of a finding, in ascending order. */
public enum Severity {
    /** Informational; no action is needed. */
    OK,
    /** Clients are served, but something needs attention or could not be checked. */
    WARNING,
    /** Something is broken, or the planned action would break it. */
    PROBLEM;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
