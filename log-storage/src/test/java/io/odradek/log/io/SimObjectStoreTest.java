package io.odradek.log.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.log.io.SimObjectStore.Operation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class SimObjectStoreTest extends ObjectStoreConformance {
    @Override
    protected ObjectStore open() {
        var store = new SimObjectStore();
        store.faults().probability(Fault.SHORT_PAGE, 0.5);
        return store;
    }

    @Test
    void aLatePutLandsAfterTheDeletionOfItsKey() {
        var store = new SimObjectStore();
        store.faults().failNext(Operation.PUT, Fault.LATE);
        assertFails(Kind.UNAVAILABLE, store.put("a", text("1")));
        store.delete(List.of("a")).join();
        assertFalse(store.isQuiet() || store.bucket().contains("a"));

        store.landLateRequests();
        assertTrue(store.isQuiet() && store.bucket().contains("a"));
    }

    @Test
    void theRequestOfAKilledProcessTakesEffectWithoutAResponse() {
        SimObjectStore store = SimObjectStore.manual();
        SimObjectStore view = store.newView();
        CompletableFuture<Void> sent = view.put("a", text("1"));
        view.kill();
        CompletableFuture<Void> unsent = view.put("b", text("2"));
        store.stepAll();

        assertFalse(sent.isDone() || unsent.isDone());
        assertEquals(List.of("a"), store.bucket().keys(""));
    }

    @Test
    void faultsChangeResponsesButNotTheStoredObject() {
        var store = new SimObjectStore();
        store.faults()
                .failNext(Operation.PUT, Fault.LOST_RESPONSE)
                .failNext(Operation.GET, Fault.FLIPPED_BIT)
                .failNext(Operation.GET, Fault.CUT_BODY);
        assertFails(Kind.UNAVAILABLE, store.put("a", text("123")));
        assertNotEquals(text("123").getFirst(), store.get("a", 0, 3).join());
        assertTrue(store.getAll("a", 3).join().remaining() < 3);

        SimObjectStore denied = store.newView();
        denied.outage(Fault.DENIED);
        assertFails(Kind.MISCONFIGURED, denied.getAll("a", 3));
        assertEquals(text("123").getFirst(), store.getAll("a", 3).join());
        assertEquals(4, store.requests(Operation.GET));
    }

    @Test
    void breachesOfTheContractFailTheTest() {
        var store = new SimObjectStore();
        store.put("a", text("1")).join();
        store.delete(List.of("a")).join();

        assertThrows(AssertionError.class, () -> store.put("a", text("2")).join());
        assertThrows(AssertionError.class, () -> store.put("b/../c", text("2")).join());
        assertEquals(2, store.bucket().violations().size());
    }
}
