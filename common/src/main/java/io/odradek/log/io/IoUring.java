package io.odradek.log.io;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An event loop's io_uring instance, through which it writes to journals without an I/O thread. The kernel's own threads do the
 * writes, so a hung disk does not block the loop. After any failure the loop does without it. Confined to its event loop.
 */
public final class IoUring {
    private static final String PROPERTY = "odradek.io_uring";

    private static final Logger LOG = LoggerFactory.getLogger(IoUring.class);
    private static final ThreadLocal<IoUring> CURRENT = new ThreadLocal<>();
    private static final VarHandle INT = ValueLayout.JAVA_INT.varHandle();
    private static final int ENTRIES = 32;

    // From linux/io_uring.h.
    private static final long OFF_SQES = 0x10000000;
    private static final byte OP_WRITE = 23;
    private static final byte SQE_ASYNC = 1 << 4;
    private static final int SQE_BYTES = 64;
    private static final int CQE_BYTES = 16;

    // The offsets of fields in io_uring_params. They hold offsets into the rings.
    private static final int SQ_TAIL = 44;
    private static final int SQ_ARRAY = 64;
    private static final int CQ_HEAD = 80;
    private static final int CQ_TAIL = 84;
    private static final int CQ_CQES = 100;

    private static volatile boolean wanted;

    /** How an event loop waits for a file descriptor. */
    public interface Poller {
        /** Calls {@link #complete} while the descriptor is readable, and {@link #close} when the loop ends. */
        void watch(int descriptor, IoUring ring) throws IOException;
    }

    private enum State {
        UNUSED,
        OPEN,
        OFF
    }

    private record Write(ByteBuffer bytes, Consumer<Boolean> done) {}

    private final Poller poller;
    private final MemorySegment params = Arena.ofAuto().allocate(LinuxCalls.RING_PARAMS_BYTES, Long.BYTES);
    private final @Nullable Write[] writes = new Write[ENTRIES];
    private State state = State.UNUSED;
    private int descriptor = -1;
    private MemorySegment rings = MemorySegment.NULL;
    private MemorySegment submissions = MemorySegment.NULL;
    private int inFlight;

    private IoUring(Poller poller) {
        this.poller = poller;
    }

    /** @throws IllegalArgumentException if the property is neither {@code true} nor {@code false} */
    public static boolean isEnabled() {
        String value = System.getProperty(PROPERTY, "true").strip();
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw new IllegalArgumentException("-D%s must be true or false, not '%s'.".formatted(PROPERTY, value));
        }
        return Boolean.parseBoolean(value);
    }

    /** Tests and logs whether the threads that this one starts can use io_uring. Blocks; call it before {@link #attach}. */
    public static boolean probe() {
        try {
            IoUringProbe.check(System.getProperty(PROPERTY) != null);
            LOG.info("io_uring is available for journal writes.");
            return true;
        } catch (IOException e) {
            LOG.info("I/O threads write the journal instead of io_uring: {}.", e.getMessage());
            return false;
        }
    }

    /** Gives the calling event loop an instance, which is set up at its first use. Only for Linux on x86-64 or AArch64. */
    public static void attach(Poller poller) {
        CURRENT.set(new IoUring(poller));
        wanted = true;
    }

    /** Whether any event loop has an instance. */
    static boolean isWanted() {
        return wanted;
    }

    /** The instance of the calling thread, if it can take another write. */
    static @Nullable IoUring available() {
        @Nullable IoUring ring = CURRENT.get();
        if (ring != null && ring.state == State.UNUSED) {
            ring.open();
        }
        return ring != null && ring.state == State.OPEN && ring.inFlight < ENTRIES ? ring : null;
    }

    private void open() {
        try {
            descriptor = LinuxCalls.setUpRing(ENTRIES, params);
            long bytes = Math.max(field(SQ_ARRAY) + ENTRIES * Integer.BYTES, field(CQ_CQES) + 2 * ENTRIES * CQE_BYTES);
            rings = LinuxCalls.map(descriptor, 0, bytes);
            submissions = LinuxCalls.map(descriptor, OFF_SQES, ENTRIES * SQE_BYTES);
            poller.watch(descriptor, this);
            state = State.OPEN;
        } catch (IOException e) {
            turnOff(e.getMessage());
            close();
        }
    }

    private long field(int offset) {
        return params.get(ValueLayout.JAVA_INT, offset);
    }

    private void turnOff(@Nullable String reason) {
        state = State.OFF;
        LOG.info("I/O threads write this event loop's journal entries instead of io_uring: {}.", reason);
    }

    /** See {@link DiskFile#startWrite}. The buffer is direct. */
    void write(int file, ByteBuffer src, long position, Consumer<Boolean> done) {
        int slot = Arrays.asList(writes).indexOf(null);
        MemorySegment entry =
                submissions.asSlice((long) slot * SQE_BYTES, SQE_BYTES).fill((byte) 0);
        entry.set(ValueLayout.JAVA_BYTE, 0, OP_WRITE);
        // Otherwise the kernel tries the write on this thread, where the file system may wait for its own journal.
        entry.set(ValueLayout.JAVA_BYTE, 1, SQE_ASYNC);
        entry.set(ValueLayout.JAVA_INT, 4, file);
        entry.set(ValueLayout.JAVA_LONG, 8, position);
        entry.set(ValueLayout.JAVA_LONG, 16, MemorySegment.ofBuffer(src).address());
        entry.set(ValueLayout.JAVA_INT, 24, src.remaining());
        entry.set(ValueLayout.JAVA_LONG, 32, slot);
        int tail = rings.get(ValueLayout.JAVA_INT, field(SQ_TAIL));
        rings.set(ValueLayout.JAVA_INT, field(SQ_ARRAY) + (long) (tail & (ENTRIES - 1)) * Integer.BYTES, slot);
        INT.setRelease(rings, field(SQ_TAIL), tail + 1);
        long submitted = LinuxCalls.enterRing(descriptor, 1, 0);
        if (submitted == 1) {
            writes[slot] = new Write(src, done);
            inFlight++;
        } else {
            turnOff(LinuxCalls.describe("io_uring_enter", submitted)); // So the entry is never submitted.
            done.accept(false);
        }
    }

    /** Reports the writes that have completed. */
    public void complete() {
        while (inFlight > 0) {
            int head = rings.get(ValueLayout.JAVA_INT, field(CQ_HEAD));
            if (head == (int) INT.getAcquire(rings, field(CQ_TAIL))) {
                return;
            }
            long entry = field(CQ_CQES) + (long) (head & (2 * ENTRIES - 1)) * CQE_BYTES;
            int slot = (int) rings.get(ValueLayout.JAVA_LONG, entry);
            int result = rings.get(ValueLayout.JAVA_INT, entry + Long.BYTES);
            INT.setRelease(rings, field(CQ_HEAD), head + 1);
            Write write = Objects.requireNonNull(writes[slot]);
            writes[slot] = null;
            inFlight--;
            if (result != write.bytes.remaining()) {
                turnOff(LinuxCalls.describe("a write", result));
            }
            write.done.accept(result == write.bytes.remaining());
        }
    }

    /** Waits for the writes in flight, because the kernel reads their buffers. */
    public void close() {
        state = State.OFF;
        for (complete(); inFlight > 0; complete()) {
            LinuxCalls.enterRing(descriptor, 0, 1);
        }
        if (descriptor >= 0) {
            Stream.of(rings, submissions)
                    .filter(mapped -> mapped.byteSize() > 0)
                    .forEach(LinuxCalls::unmap);
            LinuxCalls.close(descriptor);
            descriptor = -1;
        }
    }
}
