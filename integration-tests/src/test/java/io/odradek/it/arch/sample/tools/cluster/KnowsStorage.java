package io.odradek.it.arch.sample.tools.cluster;

import io.odradek.it.arch.sample.tools.storage.Formatter;

/** Violation: the cluster tools may not depend on the storage tools. */
public final class KnowsStorage {
    public void use(Formatter formatter) {
        formatter.format();
    }
}
