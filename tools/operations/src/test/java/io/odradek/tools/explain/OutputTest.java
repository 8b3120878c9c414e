package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cli.CommandResult;
import io.odradek.tools.explain.ExplainCommand.ExplanationFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class OutputTest {

    @Test
    void namesStayOneWordOfACommand() {
        assertEquals(
                "'my bin/kafka-explain.sh' --bootstrap-server '[::1]:9' --command-config c.properties --group 'it'\\''s $HOME'",
                new SuggestedCommands("my bin", "[::1]:9", "c.properties").explain("--group ?", "it's $HOME"));
        assertEquals(
                "bin/kafka-explain.sh --bootstrap-server b1:9092 --topic=-x",
                FactsFixture.COMMANDS.explain("--topic ?", "-x"));
        assertEquals("'a'$'\\x0a''b'", SuggestedCommands.quote("a\nb"));
    }

    @Test
    void controlCharactersReachJsonButNoTerminal() {
        Explanation explanation = Explanation.of("Why?", List.of(Finding.warning("c", "a\nb", "step")));
        assertEquals(
                List.of("Why?", "", "WARNING c", "  a?b", "  Next:", "    step"),
                ExplanationFormatter.lines(explanation));
        assertEquals(
                "{\"question\":\"Why?\",\"severity\":\"warning\",\"findings\":[{\"severity\":\"warning\",\"cause\":\"c\",\"text\":\"a\\nb\",\"next\":[\"step\"],\"destructive\":[]}]}",
                explanation.json());
    }

    @Test
    void mostSevereFindingComesFirstAndRepetitionsAreCounted() {
        List<Finding> all = new ArrayList<>(Collections.nCopies(100, Finding.warning("often", "w")));
        all.add(Finding.problem("once", "p"));
        assertEquals(
                List.of("p", "w", "w", "w", "97 more findings have this cause."),
                Explanation.of("?", all).findings().stream().map(Finding::text).toList());
    }

    @Test
    void invalidArgumentsAreRejectedBeforeConnecting() {
        Map.of(
                        "--topic t --group g",
                        "Ask one question",
                        "--partition 1",
                        "--partition requires",
                        "--stop 1,x",
                        "--stop takes node ids",
                        "--set a=b",
                        "--set needs",
                        "--topic t --set a",
                        "--set takes",
                        "--broker 1",
                        "--broker and",
                        "--sample-ms 5",
                        "--timeout-ms and",
                        "--bootstrap-server portless",
                        "--bootstrap-server takes",
                        "--json",
                        "Missing required")
                .forEach((line, expectedError) -> {
                    CommandResult result = CommandResult.run(new ExplainCommand(), line.split(" "));
                    assertTrue(
                            result.status() == 1 && result.firstErrorLine().startsWith(expectedError),
                            result::toString);
                });
    }
}
