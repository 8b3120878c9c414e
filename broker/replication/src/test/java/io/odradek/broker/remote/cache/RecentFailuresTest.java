package io.odradek.broker.remote.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.odradek.common.objectstore.ObjectStoreException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RecentFailuresTest {

    @Test
    void onlyTheNewestOfTooManyFailuresAreRemembered() {
        var failures = new RecentFailures();
        var failure = new RecentFailures.Failure(
                new ObjectStoreException(ObjectStoreException.Kind.UNAVAILABLE, "down"), false, 0);
        IntStream.range(0, 10_240).forEach(key -> failures.add(key, failure));
        assertNull(failures.get(9_215, 0));
        assertEquals(failure, failures.get(9_216, 0));
        assertNull(failures.get(10_239, RecentFailures.REMEMBER_NANOS));
    }
}
