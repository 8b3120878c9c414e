package io.odradek.it.arch.sample.broker.quota;

import io.odradek.it.arch.sample.broker.http.Page;

/** Violation: forms a package cycle with the sample's http package. */
public final class Quota {
    public void ask(Page page) {
        page.show();
    }
}
