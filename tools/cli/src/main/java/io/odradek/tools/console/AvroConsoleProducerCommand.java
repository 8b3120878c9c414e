package io.odradek.tools.console;

import io.odradek.tools.cli.Launcher;
import picocli.CommandLine.Command;

/** {@code kafka-avro-console-producer.sh}: the console producer for Avro records. */
@Command(
        name = "kafka-avro-console-producer.sh",
        description = "Read lines of JSON from standard input and publish them as Avro records.",
        footer = SchemaCommandHelp.PRODUCER)
public final class AvroConsoleProducerCommand extends ConsoleProducerCommand {
    public AvroConsoleProducerCommand() {
        super(SchemaFormatName.AVRO);
    }

    public static void main(String[] args) {
        Launcher.runAndExit(new AvroConsoleProducerCommand(), args);
    }
}
