package io.odradek.tools.mirror.manage;

import io.odradek.common.text.TerminalText;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.api.LeftBehind;
import io.odradek.wire.message.AlterMirrorsRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of a switch or a failover. */
final class StopArguments {
    @Option(
            names = "--accept",
            paramLabel = "<kind>",
            split = ",",
            description = "What a planned switch may leave behind: clients, groups, users, settings, topics, or all.")
    private List<String> accepted = new ArrayList<>();

    @Option(
            names = "--fence",
            paramLabel = "<how>",
            description = "How the source is kept from accepting writes: owner (default; Odradek only), acl, or none.")
    private String fence = "owner";

    @Option(
            names = "--move-clients",
            description =
                    "Switch while clients run. The fenced source makes them wait until their bootstrap name leads here.")
    private boolean moveClients;

    @Option(
            names = "--keep",
            paramLabel = "<what>",
            description =
                    "What a failover keeps: transactions (default; goes back to the cut), or records (all that were copied).")
    private String keep = "transactions";

    @Option(
            names = "--skip-offsets",
            paramLabel = "<count>",
            description =
                    "A failover leaves this many offsets of each partition unused, so that a consumer whose position is in the lost records misses no new ones.")
    private int skippedOffsets;

    AlterMirrorsRequest.Builder addTo(AlterMirrorsRequest.Builder request) {
        if (skippedOffsets < 0) {
            throw new CommandException("--skip-offsets is %d, but must not be negative.".formatted(skippedOffsets));
        }
        List<String> kinds = Stream.of(LeftBehind.values()).map(Enum::name).toList();
        List<String> choices = Stream.concat(kinds.stream(), Stream.of("ALL")).toList();
        List<String> chosen =
                accepted.stream().map(kind -> choose("--accept", kind, choices)).toList();
        String how = choose("--fence", fence, List.of("OWNER", "ACL", "NONE"));
        return request.accept(chosen.contains("ALL") ? kinds : chosen)
                .fence(how.equals("OWNER") ? "" : how)
                .moveClients(moveClients)
                .skipOffsets(skippedOffsets)
                .keepAllRecords(choose("--keep", keep, List.of("TRANSACTIONS", "RECORDS"))
                        .equals("RECORDS"));
    }

    private static String choose(String option, String given, List<String> choices) {
        String value = given.strip().toUpperCase(Locale.ROOT);
        if (!choices.contains(value)) {
            throw new CommandException("%s is '%s', but must be one of %s."
                    .formatted(
                            option,
                            TerminalText.printable(given),
                            String.join(", ", choices).toLowerCase(Locale.ROOT)));
        }
        return value;
    }
}
