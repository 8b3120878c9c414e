package io.odradek.tools.console;

import io.odradek.tools.cli.Launcher;
import picocli.CommandLine.Command;

/** {@code kafka-avro-console-consumer.sh}: the console consumer for Avro records. */
@Command(
        name = "kafka-avro-console-consumer.sh",
        description = "Read topics and print their Avro records as JSON.",
        footer = SchemaCommandHelp.CONSUMER)
public final class AvroConsoleConsumerCommand extends ConsoleConsumerCommand {
    public AvroConsoleConsumerCommand() {
        super(SchemaFormatName.AVRO);
    }

    public static void main(String[] args) {
        Launcher.runAndExit(new AvroConsoleConsumerCommand(), args);
    }
}
