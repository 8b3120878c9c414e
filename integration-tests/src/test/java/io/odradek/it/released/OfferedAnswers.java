package io.odradek.it.released;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.released.PrintingJava.Asked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the output of commands. Each script only reports the Java command that it would run, and one process then
 * runs all of them in sequence.
 */
final class OfferedAnswers {
    private static final String RUNNER = "io.odradek.it.ToolRunner";
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private OfferedAnswers() {}

    /**
     * @param lines scripts and their arguments; {@code $B} stands for the bootstrap server option
     * @param folder an empty directory
     */
    static Map<String, String> to(Collection<String> lines, Distribution dist, String bootstrap, Path folder)
            throws IOException {
        var java = new PrintingJava(dist, folder.resolve("java"));
        Map<String, String> answers = new LinkedHashMap<>();
        List<String> asked = new ArrayList<>();
        List<String> toRun = new ArrayList<>();
        String classPath = "";
        for (String line : lines) {
            String[] words =
                    line.replace("$B", "--bootstrap-server " + bootstrap).split(" ", -1);
            String[] args = List.of(words).subList(1, words.length).toArray(String[]::new);
            Asked program = java.run(words[0], Map.of(), args);
            if (program.main().isEmpty()) {
                answers.put(
                        line,
                        CommandAnswer.of(
                                program.script().status(), program.script().out()));
                continue;
            }
            answers.put(line, "");
            asked.add(line);
            toRun.add(program.main().getFirst());
            toRun.add(String.join(
                    "\u001f", program.main().subList(1, program.main().size())));
            classPath = program.classPath();
        }
        Path in = Files.write(folder.resolve("in"), toRun);
        Path out = folder.resolve("out");
        Command.java(List.of(classPath, OfferedCommands.classes()), RUNNER, in.toString(), out.toString())
                .within(PATIENCE)
                .run()
                .ok();
        String text = Files.readString(out);
        int at = 0;
        for (String line : asked) {
            int end = text.indexOf('\n', at);
            String[] head = text.substring(at, end).split(" ", -1);
            int errors = end + 1 + Integer.parseInt(head[1]);
            answers.put(line, CommandAnswer.of(Integer.parseInt(head[0]), text.substring(end + 1, errors)));
            at = errors + Integer.parseInt(head[2]) + 1;
        }
        return answers;
    }
}
