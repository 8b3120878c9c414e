package io.odradek.broker.health;

/** What can be asked of a node's health. Each is answered by reasons against it; none means yes. */
public enum HealthCheck {
    LIVE("live"),
    /** It does its work. */
    READY("ready"),
    /** It is ready, and has made up for what it missed before its start. */
    CAUGHT_UP("caught up"),
    /** Clients could do without it what they can do now. */
    SAFE_TO_STOP("safe to stop");

    private final String label;

    HealthCheck(String label) {
        this.label = label;
    }

    public String path() {
        return "/health/" + label.replace(' ', '-');
    }

    public String statusText(boolean passed) {
        return passed ? label : "not " + label;
    }
}
