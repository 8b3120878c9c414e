package io.odradek.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class BufferLeaksTest {
    @Test
    void leakReportIsFoundWithItsAccessRecords() {
        List<String> lines = List.of(
                "[2026-12-19 20:49:40,700] INFO before",
                "[2026-12-19 20:49:40,792] ERROR LEAK: ByteBuf.release() was not called",
                "Recent access records: ",
                "\tio.odradek.broker.net.FrameAssembler.next(FrameAssembler.java:1)",
                "[2026-12-19 20:49:41,000] INFO after");
        assertEquals(List.of(String.join("\n", lines.subList(1, 4))), BufferLeaks.among(lines));
    }
}
