package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;
import static io.odradek.tools.cli.Json.object;

import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.OffsetLookup;
import io.odradek.http.console.client.OpenTransactionLookup;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import io.odradek.tools.partitions.PartitionJson;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeTransactionsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.jspecify.annotations.Nullable;

/** The web console's handler that lists open transactions, oldest first, with the offsets that they hold back. */
public final class TransactionPages {
    private static final int TIMEOUT_MS = 5_000;
    private static final int MAX_DESCRIBED = 1_000;
    private static final int PARTITIONS_SHOWN = 10;

    /** A listing has no start times, so above the limit these minimum ages select the oldest transactions. */
    private static final List<Long> AGES_MS = List.of(60_000L, 10_000L, 1_000L);

    private static final Set<TransactionState> OPEN = Set.of(
            TransactionState.ONGOING,
            TransactionState.PREPARE_COMMIT,
            TransactionState.PREPARE_ABORT,
            TransactionState.PREPARE_EPOCH_FENCE);

    private record Transaction(String id, TransactionDescription description) {
        List<TopicPartition> shownPartitions() {
            return description.topicPartitions().stream()
                    .sorted(PartitionJson.ORDER)
                    .limit(PARTITIONS_SHOWN)
                    .toList();
        }

        String searchText() {
            return description.topicPartitions().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .collect(Collectors.joining(" ", id + " ", ""));
        }
    }

    /** The first offsets of open transactions by producer id, and the high watermarks. */
    private record Offsets(Map<TopicPartition, Map<Long, Long>> firsts, Map<TopicPartition, Long> ends) {}

    private final UserContext context;
    private boolean incomplete;

    private TransactionPages(UserContext context) {
        this.context = context;
    }

    public static Object list(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        var page = new TransactionPages(context);
        Set<String> open = page.listIds(-1);
        var oldestFirst = page.describe(page.oldest(open)).stream()
                .sorted(Comparator.<Transaction>comparingLong(
                                t -> t.description.transactionStartTimeMs().orElse(Long.MAX_VALUE))
                        .thenComparing(Transaction::id));
        var listing = ListPage.of(oldestFirst, Transaction::searchText, params);
        Offsets offsets = page.offsets(listing.rows());
        long nowMs = System.currentTimeMillis();
        return merge(
                listing.map(transaction -> row(transaction, offsets, nowMs)),
                object("omitted", Math.max(0, open.size() - MAX_DESCRIBED), "incomplete", page.incomplete));
    }

    /**
     * @param minAgeMs -1 for any age
     */
    private Set<String> listIds(long minAgeMs) throws ExecutionException, InterruptedException {
        var options = new ListTransactionsOptions()
                .filterStates(OPEN)
                .filterOnDuration(minAgeMs)
                .timeoutMs(TIMEOUT_MS);
        Set<String> ids = new LinkedHashSet<>();
        for (var ofBroker :
                context.admin().listTransactions(options).byBrokerId().get().values()) {
            try {
                ofBroker.get().forEach(listing -> ids.add(listing.transactionalId()));
            } catch (ExecutionException _) {
                incomplete = true;
            }
        }
        return ids;
    }

    private Collection<String> oldest(Set<String> open) throws ExecutionException, InterruptedException {
        if (open.size() <= MAX_DESCRIBED) {
            return open;
        }
        Set<String> byAge = new LinkedHashSet<>();
        for (long ageMs : AGES_MS) {
            if (byAge.size() < MAX_DESCRIBED) {
                byAge.addAll(listIds(ageMs));
            }
        }
        byAge.addAll(open);
        return byAge.stream().limit(MAX_DESCRIBED).toList();
    }

    /** Omits transactions that have completed since they were listed. */
    private List<Transaction> describe(Collection<String> ids) throws InterruptedException {
        var result = context.admin().describeTransactions(ids, new DescribeTransactionsOptions().timeoutMs(TIMEOUT_MS));
        List<Transaction> transactions = new ArrayList<>();
        for (String id : ids) {
            try {
                TransactionDescription description = result.description(id).get();
                if (OPEN.contains(description.state())) {
                    transactions.add(new Transaction(id, description));
                }
            } catch (ExecutionException e) {
                incomplete |= !(e.getCause() instanceof TransactionalIdNotFoundException);
            }
        }
        return transactions;
    }

    private Offsets offsets(List<Transaction> transactions) {
        Set<TopicPartition> shown =
                transactions.stream().flatMap(t -> t.shownPartitions().stream()).collect(Collectors.toSet());
        return context.clientPool().use(link -> {
            var partitions = ClusterLayout.read(
                            link, shown.stream().map(TopicPartition::topic).collect(Collectors.toSet()))
                    .partitions()
                    .filter(p -> shown.contains(p.id()))
                    .toList();
            return new Offsets(
                    OpenTransactionLookup.firstOffsets(link, partitions), OffsetLookup.ends(link, partitions));
        });
    }

    private static Row row(Transaction transaction, Offsets offsets, long nowMs) {
        TransactionDescription description = transaction.description;
        var startMs = description.transactionStartTimeMs();
        return new Row(
                transaction.id,
                description.state(),
                description.producerId(),
                startMs.isEmpty() ? null : Math.max(0, nowMs - startMs.getAsLong()),
                description.transactionTimeoutMs(),
                description.topicPartitions().size(),
                transaction.shownPartitions().stream()
                        .map(partition -> partition(partition, description.producerId(), offsets))
                        .toList());
    }

    private static Partition partition(TopicPartition partition, long producerId, Offsets offsets) {
        Map<Long, Long> firsts = offsets.firsts.get(partition);
        Long first = firsts == null ? null : firsts.get(producerId);
        return new Partition(
                partition.topic(),
                partition.partition(),
                first,
                firsts == null ? null : blocked(first, offsets.ends.get(partition)));
    }

    /** The offsets that {@code read_committed} consumers cannot read until the transaction ends; null if unknown. */
    private static @Nullable Long blocked(@Nullable Long first, @Nullable Long end) {
        if (first == null) {
            return 0L; // The partition was added to the transaction, but has no record of it or already has its marker.
        }
        return end == null ? null : Math.max(0, end - first);
    }

    record Partition(
            String topic,
            int partition,
            @Nullable Long firstOffset,
            @Nullable Long blocked) {}

    record Row(
            String id,
            TransactionState state,
            long producerId,
            @Nullable Long ageMs,
            long timeoutMs,
            int partitionCount,
            List<Partition> partitions) {}
}
