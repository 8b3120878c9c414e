package io.odradek.tools.history;

import io.odradek.common.history.HistoryQuery;
import io.odradek.common.history.HistorySubject;
import io.odradek.tools.cli.CommandException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code kafka-explain.sh --history}, and the query that they describe. */
public final class HistoryOptions {
    /** The options that mean nothing without {@code --history}, and those that mean nothing with it. */
    public static final List<String> DEPENDENT = List.of("from", "to", "limit", "transactional-id");

    public static final List<String> INCOMPATIBLE = List.of("stop", "addresses", "set", "broker-defaults", "sample-ms");

    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration DEFAULT_RANGE = Duration.ofHours(24);

    @Option(
            names = "--history",
            description = "What happened to the cluster, or to the --topic, --group, --broker or --transactional-id,"
                    + " and why?")
    private boolean history;

    @Option(names = "--transactional-id", paramLabel = "<id>", description = "With --history: one transactional id.")
    private @Nullable String transactionalId;

    @Option(
            names = "--from",
            paramLabel = "<time>",
            description = "With --history: the start, such as 02:00, 2026-03-01T02:00 or 2h (ago); local time unless"
                    + " it has an offset. Default: 24 hours before the end.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "<time>", description = "With --history: the end. Default: now.")
    private @Nullable String to;

    @Option(
            names = "--limit",
            paramLabel = "<events>",
            description = "With --history: show only this many of the newest events. Default and maximum: "
                    + HistoryQuery.LIMIT_MAX + ".")
    private int limit = HistoryQuery.LIMIT_MAX;

    public boolean isRequested() {
        return history;
    }

    /** Without {@code --to}, the range has no end, because a node's clock may be ahead of this one. */
    public HistoryQuery query(
            @Nullable String topic,
            @Nullable Integer partition,
            @Nullable String group,
            @Nullable Integer broker,
            ZonedDateTime now) {
        check(partition == null || topic != null, "--partition requires --topic");
        check(partition == null || partition >= 0, "--partition must not be negative");
        check(broker == null || broker >= 0, "--broker must not be negative");
        check(limit >= 1 && limit <= HistoryQuery.LIMIT_MAX, "--limit must be from 1 to " + HistoryQuery.LIMIT_MAX);
        Long givenFromMs = from == null ? null : time("--from", from, text -> HistoryTime.parse(text, now));
        long toMs =
                to == null ? Long.MAX_VALUE : time("--to", to, text -> HistoryTime.parseEnd(text, givenFromMs, now));
        long fromMs = givenFromMs != null
                ? givenFromMs
                : Math.min(toMs, now.toInstant().toEpochMilli()) - DEFAULT_RANGE.toMillis();
        if (fromMs > toMs) {
            throw new CommandException("--from (%s) is after --to (%s)"
                    .formatted(HistoryText.time(fromMs, now.getZone()), HistoryText.time(toMs, now.getZone())));
        }
        return new HistoryQuery(
                subject(topic, group, broker), Objects.requireNonNullElse(partition, -1), fromMs, toMs, limit);
    }

    private @Nullable HistorySubject subject(@Nullable String topic, @Nullable String group, @Nullable Integer broker) {
        List<HistorySubject> given = Stream.of(
                        Stream.ofNullable(topic).map(String::strip).map(HistorySubject::topic),
                        Stream.ofNullable(group).map(HistorySubject::group),
                        Stream.ofNullable(broker).map(HistorySubject::broker),
                        Stream.ofNullable(transactionalId).map(HistorySubject::transactionalId))
                .flatMap(subjects -> subjects)
                .toList();
        check(given.size() <= 1, "--history takes only one of --topic, --group, --broker and --transactional-id");
        for (HistorySubject subject : given) {
            String name = "The name after --" + subject.type().label();
            check(!subject.name().isBlank(), name + " is empty");
            check(
                    subject.name().getBytes(StandardCharsets.UTF_8).length <= Short.MAX_VALUE,
                    name + " is longer than " + Short.MAX_VALUE + " bytes");
        }
        return given.isEmpty() ? null : given.getFirst();
    }

    private static long time(String option, String text, ToLongFunction<String> parser) {
        try {
            return parser.applyAsLong(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException(option + " " + e.getMessage(), e);
        }
    }

    private static void check(boolean condition, String message) {
        if (!condition) {
            throw new CommandException(message);
        }
    }
}
