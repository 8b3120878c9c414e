package io.odradek.wire.api;

/** What a planned switch may leave at a mirror's source. Requests and metadata carry the names. */
public enum LeftBehind {
    /** Producers and group members that still use the topics there. */
    CLIENTS,
    /** Groups whose offsets are not copied. */
    GROUPS,
    /** Users that cannot log in here as they do there. */
    USERS,
    /** Topic configs, ACLs and quotas that are not copied. */
    SETTINGS,
    /** Topics that belong with the chosen ones, but stay. */
    TOPICS;

    /** The kind of a finding that no switch can accept. */
    public static final String OBSTACLE = "OBSTACLE";
}
