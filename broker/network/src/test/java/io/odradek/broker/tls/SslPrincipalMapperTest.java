package io.odradek.broker.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests principal mapping with the examples of KIP-371. */
final class SslPrincipalMapperTest {
    private static final String EXAMPLES =
            "RULE:^CN=(.*?),OU=ServiceUsers.*$/$1/, RULE:^CN=(.*?),OU=(.*?),O=(.*?),L=(.*?),ST=(.*?),C=(.*?)$/$1@$2/L,RULE:^.*[Cc][Nn]=([a-zA-Z0-9.]*).*$/$1/L ,DEFAULT";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CN=kafka-server1,OU=KAFKA                                            | kafka
            CN=Service,OU=ServiceUsers,O=Unknown,L=Unknown,ST=Unknown,C=Unknown  | Service
            CN=AdminUser,OU=Admin,O=Unknown,L=Unknown,ST=Unknown,C=Unknown       | adminuser@admin
            OU=None                                                              | OU=None
            """)
    void firstMatchingRuleDeterminesTheUser(String subject, String user) {
        assertEquals(Optional.of(user), SslPrincipalMapper.parse(EXAMPLES).apply(subject));
    }

    @Test
    void withoutRulesTheWholeDistinguishedNameIsUsed() {
        assertEquals(Optional.of("CN=a,O=b"), SslPrincipalMapper.parse("").apply("CN=a,O=b"));
        assertEquals(
                Optional.of("CN=a,O=b"), SslPrincipalMapper.parse("DEFAULT").apply("CN=a,O=b"));
        assertEquals(Optional.empty(), SslPrincipalMapper.parse("RULE:CN=x/y/").apply("CN=a"));
        assertEquals(
                Optional.of("A/B"),
                SslPrincipalMapper.parse("RULE:CN=(a\\/b)/$1/U").apply("CN=a/b"));
    }

    @ParameterizedTest
    @CsvSource({"DEFAULTS", "RULE:CN=(.*)", "RULE:(/x/", "RULE:a/b", "rule:a/b/"})
    void invalidRulesAreRejectedWithAMessage(String text) {
        var failure = assertThrows(IllegalArgumentException.class, () -> SslPrincipalMapper.parse(text));
        assertTrue(String.valueOf(failure.getMessage()).length() > 20, failure::toString);
    }
}
