package io.odradek.sim.client;

import java.nio.ByteBuffer;

/** The value of a simulated record: its producer, and its index among that producer's records for the partition. */
public record RecordId(int writer, long number) {
    public ByteBuffer bytes() {
        return ByteBuffer.allocate(12).putInt(writer).putLong(number).flip();
    }

    public static RecordId read(ByteBuffer value) {
        return new RecordId(value.getInt(value.position()), value.getLong(value.position() + 4));
    }

    @Override
    public String toString() {
        return writer + "#" + number;
    }
}
