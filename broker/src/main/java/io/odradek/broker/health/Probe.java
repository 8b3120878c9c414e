package io.odradek.broker.health;

/** What can be asked of a node's health. Each is answered by reasons against it; none means yes. */
public enum Probe {
    LIVE("live"),
    /** It does its work. */
    READY("ready"),
    /** It is ready, and has made up for what it missed before its start. */
    CAUGHT_UP("caught up"),
    /** Clients could do without it what they can do now. */
    SAFE_TO_STOP("safe to stop");

    private final String words;

    Probe(String words) {
        this.words = words;
    }

    public String path() {
        return "/health/" + words.replace(' ', '-');
    }

    public String verdict(boolean holds) {
        return holds ? words : "not " + words;
    }
}
