package io.odradek.broker.health;

/**
 * The health checks that a node serves over HTTP. Each check yields a list of problems and passes if the list is empty.
 */
public enum HealthCheck {
    LIVE("live"),
    /** The node is serving requests, and has opened its logs. */
    READY("ready"),
    /** The node is ready and has caught up on what it missed while it was down. */
    CAUGHT_UP("caught up"),
    /** Stopping the node would not reduce availability for clients. */
    SAFE_TO_STOP("safe to stop"),
    /** The broker is in service, and its schema registry, if anything has needed it, has loaded and can read its topic. */
    SCHEMAS_READY("schemas ready");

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
