package io.odradek.tools.console;

import io.odradek.tools.cli.Launcher;
import picocli.CommandLine.Command;

/** {@code kafka-protobuf-console-producer.sh}: the console producer for Protobuf records. */
@Command(
        name = "kafka-protobuf-console-producer.sh",
        description = "Read lines of JSON from standard input and publish them as Protobuf records.",
        footer = SchemaCommandHelp.PRODUCER)
public final class ProtobufConsoleProducerCommand extends ConsoleProducerCommand {
    public ProtobufConsoleProducerCommand() {
        super(SchemaFormatName.PROTOBUF);
    }

    public static void main(String[] args) {
        Launcher.runAndExit(new ProtobufConsoleProducerCommand(), args);
    }
}
