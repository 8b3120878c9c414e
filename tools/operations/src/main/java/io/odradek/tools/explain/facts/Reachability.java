package io.odradek.tools.explain.facts;

/** The result of probing an address from this machine. */
public enum Reachability {
    ANSWERS("answers"),
    CONNECTS("accepts connections"),
    OTHER_BROKER("leads to another broker"),
    REFUSED("refuses connections"),
    UNKNOWN_HOST("has a host name that does not resolve here"),
    NO_ROUTE("cannot be reached from here");

    private final String description;

    Reachability(String description) {
        this.description = description;
    }

    /** A predicate that completes a sentence whose subject is the address. */
    public String description() {
        return description;
    }
}
