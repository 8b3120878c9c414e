package io.odradek.tools.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cli.CommandResult;
import io.odradek.tools.cli.Tool;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A command line with {@code --dry-run} deletes nothing. */
final class GroupDryRunTest {
    @Test
    void deleteWithDryRunIsRejected() {
        for (Tool command : List.of(new ShareGroupsCommand(), new StreamsGroupsCommand())) {
            CommandResult result =
                    CommandResult.run(command, "--bootstrap-server", "", "--delete", "--group", "g", "--dry-run");
            assertEquals(1, result.status());
            assertTrue(result.err().startsWith("Only Option [reset-offsets] accepts"), result.err());
        }
    }
}
