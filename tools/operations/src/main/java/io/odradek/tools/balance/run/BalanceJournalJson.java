package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.PartitionMove;
import io.odradek.tools.balance.plan.PlannedLogDirMove;
import io.odradek.tools.cli.Json;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** The stored form of the balancer's journal. Releases share it, so its names must not change. */
final class BalanceJournalJson {
    private BalanceJournalJson() {}

    record Entry(long epoch, String by, Object value) {
        <T> T as(Class<T> type) {
            return Objects.requireNonNull(Json.read(Json.write(value), type));
        }
    }

    record Run(
            List<Move> moves,
            List<Shift> shifts,
            long throttle,
            boolean automatic,
            boolean backwards,
            BalanceRun.State state) {
        Run(BalanceRun run) {
            this(
                    map(run.moves(), Move::new),
                    map(run.logDirMoves(), Shift::new),
                    run.bytesPerSecond(),
                    run.automatic(),
                    run.rollback(),
                    run.state());
        }

        BalanceRun load() {
            return new BalanceRun(
                    map(moves, Move::load), map(shifts, Shift::load), throttle, automatic, backwards, state);
        }
    }

    record Changes(List<Move> moves, List<Shift> shifts, List<Throttle> throttles) {
        Changes(InFlightChanges changes) {
            this(
                    map(changes.moves(), Move::new),
                    map(changes.logDirMoves(), Shift::new),
                    map(changes.throttles(), Throttle::new));
        }

        InFlightChanges load() {
            return new InFlightChanges(
                    map(moves, Move::load), map(shifts, Shift::load), map(throttles, Throttle::load));
        }
    }

    record Move(String topic, int partition, List<Integer> from, List<Integer> to, long bytes) {
        Move(PartitionMove move) {
            this(move.partition().topic(), move.partition().partition(), move.from(), move.to(), move.bytes());
        }

        PartitionMove load() {
            return new PartitionMove(new TopicPartition(topic, partition), from, to, bytes);
        }
    }

    record Shift(String topic, int partition, String from, String to, long bytes, int broker) {
        Shift(PlannedLogDirMove move) {
            this(
                    move.partition().topic(),
                    move.partition().partition(),
                    move.from(),
                    move.to(),
                    move.bytes(),
                    move.broker());
        }

        PlannedLogDirMove load() {
            return new PlannedLogDirMove(new TopicPartition(topic, partition), broker, from, to, bytes);
        }
    }

    record Throttle(ConfigResource.Type type, String name, String key, String value) {
        Throttle(InFlightChanges.ThrottleSetting setting) {
            this(setting.resource().type(), setting.resource().name(), setting.key(), setting.value());
        }

        InFlightChanges.ThrottleSetting load() {
            return new InFlightChanges.ThrottleSetting(new ConfigResource(type, name), key, value);
        }
    }

    private static <A, B> List<B> map(List<A> items, Function<A, B> convert) {
        return items.stream().map(convert).toList();
    }
}
