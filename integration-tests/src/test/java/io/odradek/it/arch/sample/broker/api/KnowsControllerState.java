package io.odradek.it.arch.sample.broker.api;

import io.odradek.it.arch.sample.controller.state.Ledger;

/** Violation: the broker may use only the controller's image package. */
public final class KnowsControllerState {
    public void use(Ledger ledger) {
        ledger.post();
    }
}
