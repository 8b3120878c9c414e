package io.odradek.it.released;

import java.io.PrintStream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A standalone program that runs on the class path of a distribution's commands. It prints the options of the given
 * main classes, including those hidden from {@code --help}. Each line has the main class, the subcommand if any, and
 * the option.
 */
final class CommandOptions {
    private CommandOptions() {}

    public static void main(String[] args) throws ReflectiveOperationException {
        for (String main : args) {
            Object command = Class.forName(main).getDeclaredConstructor().newInstance();
            print(System.out, main, new CommandLine(command).getCommandSpec());
        }
    }

    private static void print(PrintStream out, String name, CommandSpec command) {
        for (var option : command.options()) {
            for (String flag : option.names()) {
                out.println(name + " " + flag);
            }
        }
        command.subcommands().forEach((sub, line) -> print(out, name + " " + sub, line.getCommandSpec()));
    }
}
