package io.odradek.it.arch.sample.config;

import io.odradek.it.arch.sample.controller.state.Ledger;

/** Violation: config may use only the controller's image package. */
public final class KnowsControllerState {
    public void use(Ledger ledger) {
        ledger.post();
    }
}
