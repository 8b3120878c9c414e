package io.odradek.schemas.registry;

import static io.odradek.schemas.registry.RegistryFixture.assertRefused;
import static io.odradek.schemas.registry.RegistryFixture.schema;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.odradek.schemas.registry.model.Metadata;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.ModelJson;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.SchemaContent;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataContractTest {
    private final RegistryFixture f = new RegistryFixture();
    private final SchemaRegistry registry = f.registry;

    @AfterEach
    void close() {
        f.close();
    }

    @Test
    void metadataAndRulesComeBackAsTheyWereSent() {
        String body = """
                {'schemaType':'JSON','metadata':{'tags':{'a':['PII']},'properties':{'k':'v'},'sensitive':['s']},
                 'ruleSet':{'migrationRules':[{'name':'m','kind':'TRANSFORM','mode':'UPGRADE','type':'JSONATA','disabled':true}],
                  'domainRules':[{'name':'d','doc':'why','kind':'CONDITION','mode':'WRITE','type':'CEL','tags':['PII'],
                   'params':{'p':'q'},'expr':'true','onSuccess':'NONE','onFailure':'DLQ','disabled':false}],
                  'encodingRules':[{'name':'e','kind':'TRANSFORM','mode':'WRITEREAD','type':'ENCRYPT','disabled':false}],
                  'enableAt':'CLIENT'},'schema':'a'}""";
        f.post("s", body);
        SchemaContent stored = registry.version("s", 1, false).content();
        assertEquals(RegistryFixture.json(body), ModelJson.writeContent(stored, JsonNodeFactory.instance.objectNode()));
        assertEquals(2, f.post("t", "{'schemaType':'JSON','schema':'a'}").id());
    }

    @Test
    void validateFieldsKeepsReservedNamesReservedAndUnused() {
        String reserving = "{'schema':'%s','metadata':{'properties':{'confluent:reserved':'%s'}}}";
        f.post("unchecked", reserving.formatted("a", "a"));
        f.configure(null, "{'validateFields':true,'compatibility':'NONE'}");
        assertRefused(40901, () -> f.post("s", reserving.formatted("a", "a")));
        f.post("s", reserving.formatted("a", "b, c"));
        assertRefused(40901, () -> f.register("s", "a,c"));
        assertRefused(40901, () -> f.post("s", reserving.formatted("a,d", "b")));
        assertEquals(2, f.post("s", reserving.formatted("a,d", "c,b,e")).version());
        f.configure("s", "{'validateFields':false}");
        assertEquals(3, f.post("s", reserving.formatted("a,c", "c")).version());
    }

    @Test
    void validateRulesCannotBeSwitchedOn() {
        assertRefused(42205, () -> f.configure("s", "{'validateRules':true}"));
        f.configure("s", "{'validateRules':false}");
    }

    @Test
    void noRequestStoresTheValueOfASensitiveProperty() {
        String secret = "{'properties':{'k':'secret'},'sensitive':['k']}";
        assertRefused(42205, () -> f.post("s", "{'schema':'a','metadata':" + secret + "}"));
        assertRefused(42205, () -> f.configure("s", "{'defaultMetadata':" + secret + "}"));
        f.configure("s", "{'overrideMetadata':{'sensitive':['k']}}");
        assertRefused(42205, () -> f.post("s", "{'schema':'a','metadata':{'properties':{'k':'secret'}}}"));
        assertRefused(42205, () -> f.configure("s", "{'defaultMetadata':{'properties':{'k':'secret'}}}"));
        f.configure("t", "{'defaultMetadata':{'properties':{'k':'public'}}}");
        assertRefused(42205, () -> f.post("t", "{'schema':'a','metadata':{'sensitive':['k']}}"));
        registry.setMode("u", Mode.IMPORT, false);
        assertRefused(42205, () -> f.post("u", "{'schema':'a','id':7,'metadata':" + secret + "}"));
    }

    @Test
    void storedSensitiveValuesAndValidateRulesStillLoad() {
        String metadata = "'metadata':{'properties':{'k':'v'},'sensitive':['k']}";
        f.append(
                "{'keytype':'SCHEMA','subject':'s','version':1,'magic':1}",
                "{'subject':'s','version':1,'id':1,'schema':'a'," + metadata + ",'deleted':false}");
        f.append("{'keytype':'CONFIG','subject':'s','magic':0}", "{'subject':'s','validateRules':true}");
        f.configure("s", "{'compatibility':'FULL'}");
        assertEquals(true, registry.config("s", false).validateRules());
        assertEquals(1, f.post("s", "{'schema':'a'," + metadata + "}").version());
        assertEquals("v", f.register("s", "a,b?").content().property("k"));
    }

    @Test
    void aNewVersionInheritsWhatItsRequestOmits() {
        RegisteredSchema first = f.post(
                "s",
                "{'schema':'a','metadata':{'properties':{'k':'v'}},'ruleSet':{'domainRules':[{'name':'d','type':'CEL'}]}}");
        assertEquals(first, f.register("s", "a"));
        assertEquals(first, registry.lookUp("s", schema("a"), false, false));
        assertEquals(first.content().withText("a,b?"), f.register("s", "a,b?").content());
        SchemaContent cleared =
                f.post("s", "{'schema':'a,b?','metadata':{},'ruleSet':{}}").content();
        assertEquals(Metadata.EMPTY, cleared.metadata());
        assertEquals(List.of(), requireNonNull(cleared.ruleSet()).allRules());
    }

    @Test
    void aRequestWithoutTextChangesOnlyTheMetadata() {
        String body = "{'metadata':{'properties':{'owner':'x'}}}";
        assertRefused(42201, () -> f.post("s", body));
        RegisteredSchema first = f.post("s", "{'schema':'a','schemaType':'JSON'}");
        RegisteredSchema second = f.post("s", body);
        assertEquals(first.content().withMetadata(Metadata.ofProperties(Map.of("owner", "x"))), second.content());
        assertEquals(second, f.post("s", body));
        assertEquals(
                first,
                f.post(
                        "s",
                        "{'schema':'a','schemaType':'JSON','version':1,'metadata':{'properties':{'confluent:version':'1'}}}"));
    }

    @Test
    void defaultsLoseAndOverridesWin() {
        f.register("s", "a");
        f.configure(null, """
                {'defaultMetadata':{'properties':{'a':'default','b':'default'}},'overrideMetadata':{'properties':{'c':'override'}},
                 'defaultRuleSet':{'domainRules':[{'name':'x','type':'default'},{'name':'y','type':'default'}]},
                 'overrideRuleSet':{'domainRules':[{'name':'z','type':'override'}]}}""");
        assertEquals(2, f.register("s", "a").version());
        assertEquals(2, f.register("s", "a").version());
        SchemaContent merged = f.post("t", """
                {'schema':'a','metadata':{'properties':{'b':'own','c':'own'}},
                 'ruleSet':{'domainRules':[{'name':'z','type':'own'},{'name':'x','type':'own'}]}}""").content();
        assertEquals(Metadata.ofProperties(Map.of("a", "default", "b", "own", "c", "override")), merged.metadata());
        assertEquals(
                List.of("y default", "x own", "z override"),
                requireNonNull(merged.ruleSet()).allRules().stream()
                        .map(rule -> rule.name() + " " + rule.type())
                        .toList());
    }

    @Test
    void aRequestedVersionMustBeTheNextAndIsKeptInTheMetadata() {
        f.register("s", "a");
        assertRefused(42201, () -> f.post("s", "{'schema':'a,b?','version':3}"));
        RegisteredSchema second = f.post("s", "{'schema':'a,b?','version':2}");
        assertEquals("2", second.content().property("confluent:version"));
        assertEquals(second, f.post("s", "{'schema':'a,b?','version':2}"));
        assertEquals(second, registry.lookUp("s", schema("a,b?"), false, false));
        assertEquals("3", f.register("s", "a,c?").content().property("confluent:version"));
    }

    @Test
    void versionMinusOneMakesAnOldSchemaTheLatest() {
        f.register("s", "a");
        f.register("s", "a,b?");
        RegisteredSchema again = f.post("s", "{'schema':'a','version':-1}");
        assertEquals(List.of(3, 3), List.of(again.id(), again.version()));
        assertEquals(again, f.post("s", "{'schema':'a','version':-1}"));
        assertEquals(1, registry.lookUp("s", schema("a"), false, false).version());
    }

    @Test
    void theLatestVersionWithGivenPropertiesCanBeFound() {
        f.post("s", "{'schema':'a','metadata':{'properties':{'major':1,'env':'x'}}}");
        f.register("s", "a,b?");
        f.post("s", "{'schema':'a','metadata':{'properties':{'major':2,'env':'x'}}}");
        registry.deleteVersion("s", 2, false);
        assertEquals(
                1,
                registry.latestWithMetadata("s", Map.of("major", "1", "env", "x"), false)
                        .version());
        assertEquals(
                2, registry.latestWithMetadata("s", Map.of("major", "1"), true).version());
        assertRefused(40403, () -> registry.latestWithMetadata("s", Map.of("major", "3"), true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'domainRules':[{'type':'CEL'}]}",
                "{'domainRules':[{'name':'1','type':'CEL'}]}",
                "{'domainRules':[{'name':'r'}]}",
                "{'domainRules':[{'name':'r','type':'CEL','kind':'OTHER'}]}",
                "{'domainRules':[{'name':'r','type':'CEL','mode':'UPGRADE'}]}",
                "{'migrationRules':[{'name':'r','type':'CEL','mode':'READ'}]}",
                "{'domainRules':[{'name':'r','type':'CEL'}],'encodingRules':[{'name':'r','type':'CEL'}]}",
                "{'domainRules':{}}"
            })
    void malformedRulesAreRefused(String rules) {
        assertRefused(42210, () -> f.post("s", "{'schema':'a','ruleSet':" + rules + "}"));
        assertRefused(42210, () -> f.configure("s", "{'overrideRuleSet':" + rules + "}"));
    }

    @Test
    void theGuidIsTheMd5OfThePartsInOrder() throws NoSuchAlgorithmException {
        assertEquals(
                "0cc175b9-c0f1-b6a8-31c3-99e269772661",
                f.register("base", "a").guid().toString());
        UUID guid = f.post("s", """
                {'schema':'b','references':[{'name':'n','subject':'base','version':1}],
                 'metadata':{'sensitive':['s'],'properties':{'z':'1','k':'2'},'tags':{'p':['u','t']}},
                 'ruleSet':{'domainRules':[{'name':'r','type':'CEL','expr':'e','disabled':true}]}}""").guid();
        byte[] md5 = MessageDigest.getInstance("MD5")
                .digest("bnbase\0\0\0\1\1ptuk2z1s\1rTRANSFORMWRITEREADCELe\1".getBytes(UTF_8));
        assertEquals(
                new UUID(ByteBuffer.wrap(md5).getLong(0), ByteBuffer.wrap(md5).getLong(8)), guid);
    }
}
