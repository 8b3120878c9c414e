package io.odradek.broker.coordinator.group.common;

/** The type of a group, which determines its protocol. */
public enum GroupType {
    CLASSIC("classic"),
    CONSUMER("consumer"),
    SHARE("share"),
    STREAMS("streams");

    private final String displayName;

    GroupType(String displayName) {
        this.displayName = displayName;
    }

    /** The name that ListGroups returns. */
    public String displayName() {
        return displayName;
    }
}
