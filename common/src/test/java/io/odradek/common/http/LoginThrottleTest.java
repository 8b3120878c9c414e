package io.odradek.common.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;

final class LoginThrottleTest {
    private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

    private final LoginThrottle throttle = new LoginThrottle(() -> 0);

    private void logIn(String user) {
        throttle.tryAttempt(ADDRESS, user);
        throttle.refund(ADDRESS, user);
    }

    @Test
    void aFullThrottleRemembersANewGuesserAmongFrequentUsers() {
        for (int login = 0; login < 100_000; login++) {
            logIn("known-" + login % 20_000);
        }
        int guesses = 0;
        for (int round = 0; round < 30; round++) {
            guesses += throttle.tryAttempt(ADDRESS, "victim") ? 1 : 0;
            for (int other = 0; other < 5_000; other++) {
                logIn("new-" + round + "-" + other);
            }
        }
        assertEquals(LoginThrottle.PER_USER.burst(), guesses);
    }
}
