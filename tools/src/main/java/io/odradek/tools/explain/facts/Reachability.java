package io.odradek.tools.explain.facts;

/** What came of trying an address from this machine. */
public enum Reachability {
    ANSWERS("answers"),
    CONNECTS("accepts connections"),
    OTHER_BROKER("is answered by another broker"),
    REFUSED("refuses connections"),
    UNKNOWN_HOST("has a host name that does not resolve here"),
    NO_ROUTE("cannot be reached from here");

    private final String description;

    Reachability(String description) {
        this.description = description;
    }

    /** The rest of a sentence that begins with the address. */
    public String description() {
        return description;
    }
}
