package io.odradek.broker.net.peer;

/** Spreads the connections to other brokers over event loops, without any agreement between the loops. */
public final class BrokerSpread {
    private BrokerSpread() {}

    /** The sum of the id's digits separates 101, 201 and 301 as well as 1, 2 and 3. A hash would often not. */
    public static int indexOf(int brokerId, int count) {
        int sum = 0;
        for (int rest = brokerId; rest > 0; rest /= 10) {
            sum += rest % 10;
        }
        return sum % count;
    }
}
