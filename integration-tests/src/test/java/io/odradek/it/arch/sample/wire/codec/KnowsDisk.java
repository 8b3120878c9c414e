package io.odradek.it.arch.sample.wire.codec;

import io.odradek.it.arch.sample.log.io.PlainDisk;

/** Violation: wire may not depend on any other module. */
public final class KnowsDisk {
    public void use(PlainDisk disk) {
        disk.open();
    }
}
