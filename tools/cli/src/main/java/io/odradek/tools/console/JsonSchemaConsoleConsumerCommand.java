package io.odradek.tools.console;

import io.odradek.tools.cli.Launcher;
import picocli.CommandLine.Command;

/** {@code kafka-json-schema-console-consumer.sh}: the console consumer for JSON Schema records. */
@Command(
        name = "kafka-json-schema-console-consumer.sh",
        description = "Read topics and print their JSON Schema records as JSON.",
        footer = SchemaCommandHelp.CONSUMER)
public final class JsonSchemaConsoleConsumerCommand extends ConsoleConsumerCommand {
    public JsonSchemaConsoleConsumerCommand() {
        super(SchemaFormatName.JSON);
    }

    public static void main(String[] args) {
        Launcher.runAndExit(new JsonSchemaConsoleConsumerCommand(), args);
    }
}
