package io.odradek.sim;

/** A fault of a cluster in racks. {@link ZoneFaultInjector} injects it. */
enum ZoneFault {
    /** Every connection to and between the controllers is reset. */
    CONTROL_RESET(Scope.CONTROL_PLANE),
    /** The same, and brokers cannot reconnect for up to 4 s. */
    CONTROL_PROXY_RESTARTS(Scope.CONTROL_PLANE),
    /** The disks of all metadata logs stall for 12 s, while a topic is created. */
    CONTROLLER_DISKS_STALL(Scope.CONTROL_PLANE),
    /** The brokers of some racks cannot reach the active controller, but can reach the others. */
    ACTIVE_CONTROLLER_CUT_OFF(Scope.CONTROL_PLANE),
    /** No broker can reach a controller on another node. */
    ALL_CONTROLLERS_CUT_OFF(Scope.CONTROL_PLANE),
    /** A broker restarts at an address that the other nodes cannot resolve for 30 s. */
    NEW_ADDRESS(Scope.PLANNED),
    /** Two brokers restart at each other's addresses, and the other nodes notice after 10 s. */
    SWAPPED_ADDRESSES(Scope.DATA_PLANE),
    /**
     * A firewall rejects the connections between a dedicated active controller and the brokers of some racks. The first broker that
     * refuses the controller's probe may be fenced.
     */
    ACTIVE_CONTROLLER_REJECTED(Scope.DATA_PLANE),
    /** Two racks lose each other. */
    RACKS_CUT(Scope.DATA_PLANE),
    /** One rack's packets do not reach another. */
    RACKS_CUT_ONE_WAY(Scope.DATA_PLANE),
    /** A rack loses all others, but clients outside the racks still reach it. */
    RACK_ISOLATED(Scope.DATA_PLANE),
    /** A rack loses power. */
    RACK_LOST(Scope.DATA_PLANE);

    /** What clients may notice. */
    enum Scope {
        /** Nothing: no leader moves. */
        CONTROL_PLANE,
        /** Leaders move, but without an outage. */
        PLANNED,
        /** An outage that ends while the fault lasts. */
        DATA_PLANE
    }

    final Scope scope;

    ZoneFault(Scope scope) {
        this.scope = scope;
    }
}
