package io.odradek.broker.coordinator.txn;

import com.google.re2j.Pattern;
import io.odradek.broker.regex.BoundedRegex;
import io.odradek.wire.message.ListTransactionsRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The filters of a ListTransactions request. Immutable. */
public final class TransactionFilter {
    private final Set<TransactionState> states = new HashSet<>();
    private final List<String> unknownStates;
    private final Set<Long> producerIds;
    private final long longerThanMs;
    private final @Nullable Pattern ids;

    /**
     * @throws IllegalArgumentException if the request's pattern is invalid or too large
     */
    public TransactionFilter(ListTransactionsRequest request) {
        this.unknownStates = request.stateFilters().stream()
                .filter(name -> TransactionState.named(name).map(states::add).isEmpty())
                .toList();
        this.producerIds = Set.copyOf(request.producerIdFilters());
        this.longerThanMs = request.durationFilter();
        @Nullable String pattern = request.transactionalIdPattern();
        this.ids = pattern == null || pattern.isEmpty() ? null : BoundedRegex.compile(pattern);
    }

    /** The state filters that name no known state. */
    public List<String> unknownStates() {
        return unknownStates;
    }

    boolean matches(String id, TransactionMetadata transaction, long nowMs) {
        boolean everyState = states.isEmpty() && unknownStates.isEmpty();
        return (everyState || states.contains(transaction.state()))
                && (producerIds.isEmpty()
                        || producerIds.contains(transaction.producer().id()))
                && (longerThanMs < 0
                        || (transaction.startedMs() >= 0 && nowMs - transaction.startedMs() > longerThanMs))
                && (ids == null || ids.matches(id));
    }
}
