package io.odradek.fuzz;

import io.odradek.broker.net.FrameParsers;
import io.odradek.broker.tls.TlsParsers;
import io.odradek.controller.server.ControlParsers;
import io.odradek.log.batch.RecordParsers;
import io.odradek.log.partition.LogParsers;
import java.util.List;
import java.util.stream.Stream;

/** The list of all parsers of untrusted bytes. */
public final class FuzzedParsers {
    public static final List<FuzzedParser> ALL = Stream.of(
                    FrameParsers.all(),
                    WireParsers.all(),
                    RecordParsers.all(),
                    SecurityParsers.all(),
                    TlsParsers.all(),
                    ControlParsers.all(),
                    RaftParsers.all(),
                    LogParsers.all(),
                    FileParsers.all())
            .flatMap(List::stream)
            .toList();

    private FuzzedParsers() {}

    /**
     * @throws IllegalArgumentException if no parser has that name
     */
    public static FuzzedParser named(String name) {
        return ALL.stream()
                .filter(parser -> parser.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "Unknown parser '%s'. Available parsers: %s.".formatted(name, String.join(", ", names()))));
    }

    static List<String> names() {
        return ALL.stream().map(FuzzedParser::name).toList();
    }
}
