package io.odradek.broker.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KerberosPrincipalMapperTest {
    private static final List<String> PRINCIPALS = List.of(
            "anna@HOME",
            "anna@AWAY.COM",
            "App.Banana@AWAY.COM",
            "kafka/host.example.com@HOME",
            "Anna/admin@AWAY.COM",
            "a$1@HOME");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DEFAULT",
                "RULE:[1:$1]",
                "RULE:[1:$1@$0],DEFAULT",
                "RULE:[1:$1@$0](.*@AWAY.COM)s/@.*//,DEFAULT",
                "RULE:[1:$1](App\\..*)s/App\\.(.*)/$1/g,RULE:[2:$1]/L",
                "RULE:[1:$1]s/a/o/,RULE:[2:$2.$1]/U",
                "RULE:[1:$1]s/a/o/g/U,RULE:[2:$1/$2]",
                "RULE:[2:$1-$2@$0](.*-admin@.*)s/@.*//L,RULE:[2:$1](kafka)s/.*/broker/,DEFAULT"
            })
    void mapsLikeApacheKafka(String text) {
        List<String> rules = List.of(text.split(",", -1));
        for (String principal : PRINCIPALS) {
            assertEquals(
                    apache(rules, principal), new KerberosPrincipalMapper(rules, "HOME").user(principal), principal);
        }
    }

    private static Optional<String> apache(List<String> rules, String principal) {
        try {
            return Optional.of(
                    KerberosShortNamer.fromUnparsedRules("HOME", rules).shortName(KerberosName.parse(principal)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Test
    void theDefaultRuleRefusesOtherRealms() {
        KerberosPrincipalMapper rules = new KerberosPrincipalMapper(List.of("DEFAULT"), "HOME");
        assertEquals(Optional.of("anna"), rules.user("anna/laptop@HOME"));
        assertEquals(Optional.empty(), rules.user("anna@AWAY"));
        assertEquals(Optional.empty(), rules.user("anna@HOME@AWAY"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "default",
                "RULE:[:$1]",
                "RULE:[1:$2]",
                "RULE:[1:$]",
                "RULE:[1:$1]([)",
                "RULE:[1:$1]s/a/$1/",
                "RULE:[1:$1]x"
            })
    void anInvalidRuleFailsAtTheStart(String rule) {
        assertThrows(IllegalArgumentException.class, () -> new KerberosPrincipalMapper(List.of(rule), "HOME"));
    }
}
