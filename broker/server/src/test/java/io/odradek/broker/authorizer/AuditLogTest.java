package io.odradek.broker.authorizer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.message.DeleteGroupsRequest;
import java.io.StringWriter;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.WriterAppender;
import org.junit.jupiter.api.Test;

final class AuditLogTest {
    @Test
    void everyItemOfALargeChangeIsLogged() {
        var request = new DeleteGroupsRequest(
                IntStream.range(0, 20_001).mapToObj(i -> "doomed-" + i).toList());
        var text = new StringWriter();
        WriterAppender appender = WriterAppender.createAppender(null, null, text, "test", false, false);
        var logger = (Logger) LogManager.getLogger("audit");
        Level level = logger.getLevel();
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.INFO);
        try {
            assertTrue(new AuthorizingTestNode(Authorizer.Mode.ENFORCE, null).send("User:admin", request));
        } finally {
            logger.removeAppender(appender);
            logger.setLevel(level);
        }

        assertEquals(
                20_001,
                Pattern.compile("doomed-").matcher(text.toString()).results().count());
    }
}
