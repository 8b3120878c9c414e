package io.odradek.it.arch.sample.iceberg;

import io.odradek.it.arch.sample.controller.state.Ledger;

/** Violation: the table worker sees a node only as a client. */
public final class KnowsController {
    public void use(Ledger ledger) {
        ledger.post();
    }
}
