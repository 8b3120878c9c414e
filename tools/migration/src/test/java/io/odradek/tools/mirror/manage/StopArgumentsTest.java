package io.odradek.tools.mirror.manage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.message.AlterMirrorsRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class StopArgumentsTest {
    private static AlterMirrorsRequest request(String... arguments) {
        return CommandLine.populateCommand(new StopArguments(), arguments)
                .addTo(AlterMirrorsRequest.builder())
                .build();
    }

    /** A broker of 0.4.0 accepts only a request without options. */
    @Test
    void theDefaultsSetNothing() {
        assertEquals(AlterMirrorsRequest.builder().build(), request());
        assertEquals(request(), request("--fence=owner", "--keep=transactions"));
    }

    @Test
    void valuesAreReadAsPeopleTypeThem() {
        assertEquals(
                List.of("USERS", "SETTINGS"),
                request("--accept=Users, settings").accept());
        assertEquals(
                List.of("CLIENTS", "GROUPS", "USERS", "SETTINGS", "TOPICS"),
                request("--accept=all").accept());
        assertEquals("ACL", request("--fence=Acl").fence());
        assertTrue(request("--keep=records").keepAllRecords());
        assertEquals(1_000_000, request("--skip-offsets=1000000").skipOffsets());
    }

    @ParameterizedTest
    @CsvSource({"--accept=user, users", "--fence=yes, owner", "--keep=all, records", "--skip-offsets=-1, negative"})
    void anUnknownValueNamesTheChoices(String argument, String choice) {
        String message = String.valueOf(
                assertThrows(RuntimeException.class, () -> request(argument)).getMessage());
        assertTrue(message.contains(choice), message);
    }
}
