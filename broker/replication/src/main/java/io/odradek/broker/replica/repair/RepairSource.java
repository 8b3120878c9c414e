package io.odradek.broker.replica.repair;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Where a repair gets a valid copy of corrupt batches: another replica, or the bucket. Confined to its event loop. */
interface RepairSource {
    /** For messages, such as {@code broker 2}. */
    String name();

    /** @param callback called once, with batches from {@code offset} on, or with null if there are none to be had */
    void fetch(long offset, Consumer<@Nullable ByteBuffer> callback);

    /** Its batches are valid, but do not fit into the corrupt segment. */
    default void onMismatch() {}
}
