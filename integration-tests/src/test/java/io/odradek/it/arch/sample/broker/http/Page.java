package io.odradek.it.arch.sample.broker.http;

import io.odradek.it.arch.sample.broker.quota.Quota;

/** Violation: forms a package cycle with the sample's quota package. */
public final class Page {
    public void show() {}

    public void show(Quota quota) {
        quota.ask(this);
    }
}
