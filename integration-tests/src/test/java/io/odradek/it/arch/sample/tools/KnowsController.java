package io.odradek.it.arch.sample.tools;

import io.odradek.it.arch.sample.controller.state.Ledger;

/** Violation: tools are clients and may not depend on the controller. */
public final class KnowsController {
    public void use(Ledger ledger) {
        ledger.post();
    }
}
