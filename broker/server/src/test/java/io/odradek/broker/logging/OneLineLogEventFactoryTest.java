package io.odradek.broker.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.layout.PatternLayout;
import org.apache.logging.log4j.message.ParameterizedMessage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Renders events with an ordinary PatternLayout, as a user's own configuration has it. */
final class OneLineLogEventFactoryTest {
    private static final String FORGED = "x\r\n[2026-01-01 00:00:00,000] INFO forged";

    private static LogEvent event(String argument, @Nullable Throwable thrown) {
        return new OneLineLogEventFactory()
                .createEvent("logger", null, "", Level.INFO, new ParameterizedMessage("id {}", argument), null, thrown);
    }

    private static String render(String argument, @Nullable Throwable thrown) {
        return PatternLayout.newBuilder().setPattern("%m%n").build().toSerializable(event(argument, thrown));
    }

    @Test
    void noCharacterEndsTheLineOrControlsTheTerminal() {
        for (int c : new int[] {0, 8, 0x0b, 0x0c, 0x1b, 0x1e, 0x7f, 0x85, 0x9b, 0x2028, 0x2029, 0x202e, 0xd800}) {
            assertEquals("id a\\u%04xb\n".formatted(c), render("a" + (char) c + "b", null));
        }
        assertEquals("id x\\r\\n[2026-01-01 00:00:00,000] INFO forged\n", render(FORGED, null));
    }

    @Test
    void ordinaryTextAndExceptionsAreUnchanged() {
        String text = "Grüße\t日本 " + Character.toString(0x1f600) + " C:\\data";
        assertEquals("id " + text + "\n", render(text, null));
        Exception plain = new IOException("disk", new IllegalStateException());
        assertSame(plain, event("", plain).getThrown());
    }

    @Test
    void aLongMessageIsCut() {
        assertEquals(
                OneLineLogEventFactory.MESSAGE_CHARS_MAX + "...\n".length(),
                render("x".repeat(1 << 20), null).length());
    }

    @Test
    void theMessagesOfCausesAndSuppressedExceptionsAreEscapedToo() {
        Exception suppressing = new IOException("plain");
        suppressing.addSuppressed(new IllegalArgumentException(FORGED));
        Exception cyclic = new IOException("plain");
        cyclic.initCause(new IllegalArgumentException(FORGED, cyclic));
        for (Throwable thrown : List.of(
                new IllegalArgumentException(FORGED),
                new IOException("plain", new IllegalArgumentException(FORGED)),
                suppressing,
                cyclic)) {
            String text = render("", thrown);
            assertFalse(text.lines().anyMatch(line -> line.strip().startsWith("[2026")), text);
            assertTrue(text.contains("java.lang.IllegalArgumentException: x\\r\\n[2026"), text);
            assertTrue(text.contains("\tat io.odradek.broker.logging.OneLineLogEventFactoryTest"), text);
        }
    }
}
