package io.odradek.tools.balance.run;

import org.apache.kafka.common.errors.InterruptException;

/** A monotonic clock that tests can replace. */
public interface BalancerClock {
    BalancerClock SYSTEM = new BalancerClock() {
        @Override
        public long nowMs() {
            return System.nanoTime() / 1_000_000;
        }

        @Override
        public void sleep(long ms) {
            try {
                Thread.sleep(ms);
            } catch (InterruptedException e) {
                throw new InterruptException(e);
            }
        }
    };

    long nowMs();

    void sleep(long ms);
}
