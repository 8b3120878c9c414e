package io.odradek.tools.console;

import io.odradek.tools.cli.Launcher;
import picocli.CommandLine.Command;

/** {@code kafka-protobuf-console-consumer.sh}: the console consumer for Protobuf records. */
@Command(
        name = "kafka-protobuf-console-consumer.sh",
        description = "Read topics and print their Protobuf records as JSON.",
        footer = SchemaCommandHelp.CONSUMER)
public final class ProtobufConsoleConsumerCommand extends ConsoleConsumerCommand {
    public ProtobufConsoleConsumerCommand() {
        super(SchemaFormatName.PROTOBUF);
    }

    public static void main(String[] args) {
        Launcher.runAndExit(new ProtobufConsoleConsumerCommand(), args);
    }
}
