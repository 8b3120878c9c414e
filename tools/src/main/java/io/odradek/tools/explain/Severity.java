package io.odradek.tools.explain;

import java.util.Locale;

/** How bad a finding is, from the least on. */
public enum Severity {
    /** Part of the answer; nothing to do. */
    OK,
    /** Clients are served, but something needs a look, or is not known. */
    WARNING,
    /** Something is broken, or would be by what was asked about. */
    PROBLEM;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
