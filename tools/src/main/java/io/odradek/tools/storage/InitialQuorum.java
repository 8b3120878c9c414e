package io.odradek.tools.storage;

import io.odradek.log.dir.InitialVoters;

/** Where a node's first voter set comes from. */
sealed interface InitialQuorum {

    /** Not from the directory: from {@code controller.quorum.voters}, or from other nodes. */
    record Static() implements InitialQuorum {}

    /** This controller alone. */
    record Standalone() implements InitialQuorum {}

    /** The list on the command line. */
    record Listed(InitialVoters voters) implements InitialQuorum {}
}
