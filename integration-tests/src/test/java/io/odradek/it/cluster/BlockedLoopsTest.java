package io.odradek.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BlockedLoopsTest {
    private static List<String> report(int ran, int blocked, String state, String... frames) {
        var lines = new ArrayList<String>();
        lines.add("[2026-12-19 20:49:40,700] INFO before");
        lines.add("[2026-12-19 20:49:40,792] WARN Event loop odradek-shard-2-1 has been stalled for"
                + " %d ms (running for %d ms, blocked for %d ms); its thread is now %s:"
                        .formatted(ran + blocked, ran, blocked, state));
        for (String frame : frames) {
            lines.add("\tat java.base/" + frame);
        }
        lines.add("[2026-12-19 20:49:41,000] INFO after InetAddress.getAllByName");
        return lines;
    }

    @Test
    void aNodeThatHaltsMayWait() {
        String join = "java.util.concurrent.CompletableFuture.join(C.java:1)";
        assertEquals(1, BlockedLoops.among(report(0, 200, "WAITING", join)).size());
        assertEquals(List.of(), BlockedLoops.among(report(0, 200, "WAITING", join, "app.Main.halt(Main.java:1)")));
    }

    @Test
    void onlyWaitingInABlockingCallCounts() {
        var name = report(1, 204, "RUNNABLE", "java.net.InetAddress.getAllByName(I.java:1)", "a.B");
        assertEquals(List.of(String.join("\n", name.subList(1, 4))), BlockedLoops.among(name));
        assertEquals(
                List.of(),
                BlockedLoops.among(report(190, 15, "RUNNABLE", "java.net.InetAddress.getAllByName(I.java:1)")));
        assertEquals(List.of(), BlockedLoops.among(report(0, 900, "BLOCKED", "java.util.HashMap.get")));
        // Netty's non-blocking connect does not count.
        assertEquals(List.of(), BlockedLoops.among(report(0, 900, "RUNNABLE", "io.netty.channel.unix.Socket.connect")));
        assertEquals(
                1,
                BlockedLoops.among(report(0, 900, "RUNNABLE", "java.net.Socket.connect"))
                        .size());
    }
}
