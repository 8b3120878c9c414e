package io.odradek.tools.console;

import io.odradek.tools.cli.Launcher;
import picocli.CommandLine.Command;

/** {@code kafka-json-schema-console-producer.sh}: the console producer for JSON Schema records. */
@Command(
        name = "kafka-json-schema-console-producer.sh",
        description = "Read lines of JSON from standard input and publish them as JSON Schema records.",
        footer = SchemaCommandHelp.PRODUCER)
public final class JsonSchemaConsoleProducerCommand extends ConsoleProducerCommand {
    public JsonSchemaConsoleProducerCommand() {
        super(SchemaFormatName.JSON);
    }

    public static void main(String[] args) {
        Launcher.runAndExit(new JsonSchemaConsoleProducerCommand(), args);
    }
}
