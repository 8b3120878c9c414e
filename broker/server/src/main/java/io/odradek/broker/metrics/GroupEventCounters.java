package io.odradek.broker.metrics;

import io.odradek.broker.coordinator.group.GroupEvent;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Counts offset commits and rebalances across all group coordinators that this broker has hosted. Thread-safe. */
public final class GroupEventCounters implements Consumer<GroupEvent> {
    final LongAdder commits = new LongAdder();
    final LongAdder classicRebalances = new LongAdder();
    final LongAdder consumerRebalances = new LongAdder();

    @Override
    public void accept(GroupEvent event) {
        switch (event) {
            case OFFSET_COMMITTED -> commits.increment();
            case CLASSIC_REBALANCE -> classicRebalances.increment();
            case CONSUMER_REBALANCE -> consumerRebalances.increment();
        }
    }
}
