package io.odradek.tools.explain.facts;

/** What came of trying an address from this machine. */
public enum Reach {
    ANSWERS("answers"),
    CONNECTS("accepts connections"),
    OTHER_BROKER("is answered by another broker"),
    REFUSED("refuses connections"),
    UNKNOWN_HOST("has a host name that does not resolve here"),
    NO_ROUTE("cannot be reached from here");

    private final String words;

    Reach(String words) {
        this.words = words;
    }

    /** The rest of a sentence that begins with the address. */
    public String words() {
        return words;
    }
}
