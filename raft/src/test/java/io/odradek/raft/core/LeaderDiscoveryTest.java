package io.odradek.raft.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.raft.RaftMessage;
import org.junit.jupiter.api.Test;

final class LeaderDiscoveryTest {

    @Test
    void aCycleOfStaleHintsEndsUntilTheNextAnnouncement() {
        CoreHarness observer = new CoreHarness(CoreHarness.config(4, 3), 1, 0);
        var hint = new RaftMessage.LeaderIs(1, 2, CoreHarness.config(4, 3).voters());
        for (int announcement = 0; announcement < 2; announcement++) {
            observer.timeOut();
            int followed = 0;
            for (int i = 0; i < 30; i++) {
                followed += CoreHarness.sentTo(2, observer.receive(1, hint)).size();
            }
            assertEquals(3, followed);
        }
    }
}
