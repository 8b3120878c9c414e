package io.odradek.it.arch.sample.schemas;

import io.odradek.it.arch.sample.controller.state.Ledger;

/** Violation: the schema modules see a node only through common. */
public final class KnowsController {
    public void use(Ledger ledger) {
        ledger.post();
    }
}
