package io.odradek.broker.queue;

import io.odradek.broker.coordinator.share.ShareKey;
import io.odradek.broker.coordinator.share.Span;
import io.odradek.broker.coordinator.share.Spans;
import io.odradek.broker.queue.rules.Ledger;
import io.odradek.broker.queue.rules.Letters;
import io.odradek.broker.queue.rules.ShareRules;
import io.odradek.broker.replica.partition.PartitionRead;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.ShareKeys;
import io.odradek.controller.image.config.TopicKeys;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Impatience;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the dead letters of one share partition (KIP-1191), with acks=all and one batch at a time. While they cannot
 * be written their records are not done, and count as locked. Confined to its shard.
 */
final class DeadLetters {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetters.class);
    private static final short VERSION = 9;
    private static final int TIMEOUT_MS = 2_000;
    private static final int AT_ONCE = 256;

    /** The log says why letters are not written when that has lasted so long: a failover is no news. */
    private static final long PATIENCE_MS = 3_000;

    /** How much is written at once; less after the topic has refused a batch. */
    private enum Portion {
        MANY,
        ONE,
        ONE_WITHOUT_RECORD
    }

    private final QueueTools tools;
    private final ShareKey key;
    private final String topic;
    private final int leaderEpoch;
    private final Ledger ledger;
    private final Runnable changed;
    private final Pauses pauses = new Pauses();
    private final Impatience reader = new Impatience();
    private Portion portion = Portion.MANY;
    private boolean busy;
    private boolean ended;
    private String told = "";

    /** @param changed told when letters were written, or it is time to try again */
    DeadLetters(QueueTools tools, ShareKey key, String topic, int leaderEpoch, Ledger ledger, Runnable changed) {
        this.tools = tools;
        this.key = key;
        this.topic = topic;
        this.leaderEpoch = leaderEpoch;
        this.ledger = ledger;
        this.changed = changed;
    }

    /** Writes the next letters, if any are owed. */
    void go(ShareRules rules) {
        if (busy || !ledger.owesLetters()) {
            return;
        }
        if (rules.deadLetterTopic().isEmpty()) {
            ledger.lettersWritten(ledger.owedLetters(Integer.MAX_VALUE));
            return;
        }
        busy = true;
        Optional<String> obstacle = obstacle(rules.deadLetterTopic());
        if (obstacle.isPresent()) {
            failed(rules.deadLetterTopic(), obstacle.get());
            return;
        }
        var origin = new Letters.Origin(key.groupId(), topic, key.partition(), rules.deliveries());
        List<Span<Integer>> owed = ledger.owedLetters(portion == Portion.MANY ? AT_ONCE : 1);
        if (rules.copies() && portion != Portion.ONE_WITHOUT_RECORD) {
            try {
                copy(origin, owed, rules.deadLetterTopic());
            } catch (ColdRead cold) {
                tools.replicas().bring(cold, () -> {
                    busy = false;
                    changed.run();
                });
            }
        } else {
            send(Letters.of(origin, owed, Map.of(), tools.shard().wallClockMs()), rules.deadLetterTopic());
        }
    }

    private Optional<String> obstacle(String target) {
        ClusterImage image = tools.metadata().current();
        String prefix = tools.settings().dynamic().ofThisBroker(image, ShareKeys.DEAD_LETTER_PREFIX);
        if (!target.startsWith(prefix)) {
            return Optional.of(
                    "its name does not begin with '%s' (%s)".formatted(prefix, ShareKeys.DEAD_LETTER_PREFIX.name()));
        }
        String setting = TopicKeys.TAKES_DEAD_LETTERS.name() + "=true";
        if (image.topic(target).isEmpty()) {
            if (tools.settings().dynamic().ofThisBroker(image, ShareKeys.DEAD_LETTER_CREATION)) {
                tools.topics().createDeadLetterTopic(target);
            }
            return Optional.of("it does not exist; create it with --config " + setting);
        }
        return TopicKeys.TAKES_DEAD_LETTERS.key().in(image.configsOf(ConfigResource.topic(target)))
                ? Optional.empty()
                : Optional.of("it lacks " + setting);
    }

    /** Of the records in one batch of the log, for no more than one is to be unpacked at a time. */
    private void copy(Letters.Origin origin, List<Span<Integer>> owed, String target) throws ColdRead {
        long first = owed.getFirst().first();
        PartitionKey partition = key.partitionKey();
        PartitionRead read = tools.replicas().readBetween(partition, leaderEpoch, first, first, 1, true, reader);
        @Nullable LogSlice slice = read.slice();
        if (slice == null && read.error() != ErrorCode.NONE && read.error() != ErrorCode.OFFSET_OUT_OF_RANGE) {
            failed(target, "the record cannot be read: " + read.error());
            return;
        }
        Spans<Integer> near = new Spans<>();
        owed.forEach(span -> near.put(span.first(), span.last(), span.value()));
        long end = slice != null ? slice.nextOffset() : Math.max(first + 1, read.logStartOffset());
        List<Span<Integer>> some = near.within(first, end - 1);
        long wallMs = tools.shard().wallClockMs();
        tools.offShard(
                () -> originals(slice, some).map(found -> Letters.of(origin, some, found, wallMs)),
                letters -> letters.ifPresentOrElse(
                        made -> send(made, target), () -> failed(target, "the record cannot be read")));
    }

    /** Empty where the disk does not give them as they were written. */
    private static Optional<Map<Long, LogRecord>> originals(@Nullable LogSlice slice, List<Span<Integer>> wanted) {
        try {
            return slice == null
                    ? Optional.of(Map.of())
                    : Letters.originals(QueueTools.bytes(slice), wanted, QueueTools.UNPACKED_BYTES_MAX);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void send(Letters letters, String target) {
        if (ended) {
            return;
        }
        @Nullable TopicImage found = tools.metadata().current().topic(target).orElse(null);
        if (found == null) {
            failed(target, "it was deleted");
            return;
        }
        int partition = key.partition() % found.partitions().size();
        var records = new PartitionProduceData(partition, new ByteRecords(letters.batch()));
        var request = new ProduceRequest(
                null, (short) -1, TIMEOUT_MS, List.of(new TopicProduceData(target, Uuids.ZERO, List.of(records))));
        tools.replicas()
                .calls()
                .call(
                        found.partitions().get(partition).leader(),
                        request,
                        VERSION,
                        response -> answered(
                                letters,
                                target,
                                response instanceof ProduceResponse answer
                                        ? ErrorCode.forCode(answer.responses()
                                                .getFirst()
                                                .partitionResponses()
                                                .getFirst()
                                                .errorCode())
                                        : ErrorCode.LEADER_NOT_AVAILABLE));
    }

    private void answered(Letters letters, String target, ErrorCode error) {
        if (error == ErrorCode.NONE) {
            ledger.lettersWritten(letters.records());
            tools.figures()
                    .deadLetters
                    .add(letters.records().stream().mapToLong(Span::size).sum());
            pauses.reset();
            portion = Portion.MANY;
            told = "";
            busy = false;
            changed.run();
            return;
        }
        if (error == ErrorCode.MESSAGE_TOO_LARGE || error == ErrorCode.RECORD_LIST_TOO_LARGE) {
            portion = portion == Portion.MANY ? Portion.ONE : Portion.ONE_WITHOUT_RECORD;
        }
        failed(target, "its leader answers " + error);
    }

    private void failed(String target, String why) {
        if (!ended && pauses.waitedMs() >= PATIENCE_MS && !why.equals(told)) {
            told = why;
            LOG.warn(
                    "Dead letters of share group {} for {}-{} cannot be written to the topic {}: {}. They are kept, and"
                            + " count against share.partition.max.record.locks.",
                    ConfigKey.shown(key.groupId()),
                    topic,
                    key.partition(),
                    ConfigKey.shown(target),
                    why);
        }
        Shard.Timer _ = tools.after(pauses.nextMs(), () -> {
            busy = false;
            changed.run();
        });
    }

    void end() {
        ended = true;
    }
}
