package io.odradek.broker.coordinator.group.shared;

/** The protocol that rules a group. */
public enum GroupType {
    CLASSIC("classic"),
    CONSUMER("consumer"),
    SHARE("share"),
    STREAMS("streams");

    private final String shown;

    GroupType(String shown) {
        this.shown = shown;
    }

    /** As ListGroups shows it. */
    public String shown() {
        return shown;
    }
}
