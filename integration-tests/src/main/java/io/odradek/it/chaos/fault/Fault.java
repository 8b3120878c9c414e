package io.odradek.it.chaos.fault;

/** A fault whose target has been chosen and that is ready to be injected. */
interface Fault {
    /** A description of what the fault affects. */
    String target();

    void begin() throws Exception;

    /** Repairs everything that {@link #begin} broke, even if that call failed partway. */
    void end() throws Exception;

    /**
     * Whether the fault took effect again after {@link #end}. An admin request that timed out can still be applied,
     * because a broker that is cut off from the controllers forwards it when it reconnects.
     */
    default boolean hasRecurred() throws Exception {
        return false;
    }
}
