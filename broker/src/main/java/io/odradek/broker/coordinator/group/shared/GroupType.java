package io.odradek.broker.coordinator.group.shared;

/** The protocol that rules a group. */
public enum GroupType {
    CLASSIC("classic"),
    CONSUMER("consumer"),
    SHARE("share"),
    STREAMS("streams");

    private final String displayName;

    GroupType(String displayName) {
        this.displayName = displayName;
    }

    /** As ListGroups shows it. */
    public String displayName() {
        return displayName;
    }
}
