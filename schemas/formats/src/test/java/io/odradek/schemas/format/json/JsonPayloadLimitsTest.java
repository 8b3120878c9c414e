package io.odradek.schemas.format.json;

import static io.odradek.schemas.format.json.JsonSchemas.VALID;
import static io.odradek.schemas.format.json.JsonSchemas.assertContains;
import static io.odradek.schemas.format.json.JsonSchemas.bounded;
import static io.odradek.schemas.format.json.JsonSchemas.chain;
import static io.odradek.schemas.format.json.JsonSchemas.joined;
import static io.odradek.schemas.format.json.JsonSchemas.stored;
import static io.odradek.schemas.format.json.JsonSchemas.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Hostile schemas and payloads end quickly, and large honest ones still pass. */
class JsonPayloadLimitsTest {
    private static final String INTEGER = "{'type':'integer'}";

    @Test
    void wideDiscriminatedUnionFitsTheBudget() throws Exception {
        String events = joined(400, i -> "{'properties':{'kind':{'const':'e" + i + "'},'id':{'type':'integer'}}}");
        ParsedJsonSchema schema = JsonSchemas.parse("{'items':{'oneOf':[" + events + "]}}");
        assertEquals(VALID, verdict(schema, "[" + joined(2000, i -> "{'kind':'e" + i % 400 + "','id':1}") + "]"));
        assertContains("[0].id", verdict(schema, "[{'kind':'e7','id':'x'}]"));
        assertContains("no alternative", verdict(schema, "[{'kind':'other'}]"));
        assertContains("more than one", verdict(schema, "[{'id':1}]"));
    }

    @Test
    void payloadMayNestToTheLimitButNoDeeper() throws Exception {
        for (String text : List.of(
                "true",
                "{'items':{'$ref':'#'}}",
                "{'items':{'$ref':'#'},'uniqueItems':true}",
                "{'oneOf':[{'type':'null'},{'type':'array','items':{'$ref':'#'}}]}")) {
            assertEquals(VALID, check(text, "[".repeat(100) + "]".repeat(100)));
            assertContains("deeper than the limit of 100", check(text, "[".repeat(101) + "]".repeat(101)));
        }
    }

    @Test
    void storedCycleWithoutProgressRefusesRecords() throws Exception {
        for (String text : List.of("{'$ref':'#'}", "{'anyOf':[{'$ref':'#'}]}", "{'not':{'$ref':'#'}}")) {
            assertContains("limit", check(text, "1"));
            assertContains("limit", check(text, "{}"));
        }
    }

    @Test
    void longChainOfCombinationsIsRefused() throws Exception {
        String text = chain(500, "{'oneOf':[NEXT,true],'unevaluatedProperties':false}", "true");
        assertContains("limit", check(text, "{}"));
        assertContains("deeper", check(chain(500, "{'oneOf':[NEXT,true]}", "true"), "{}"));
    }

    @Test
    void exponentialCombinationsAreRefused() throws Exception {
        for (String definition : List.of(
                "{'allOf':[NEXT,NEXT]}",
                "{'oneOf':[NEXT,NEXT]}",
                "{'anyOf':[NEXT,NEXT],'properties':{'a':{}},'unevaluatedProperties':false}")) {
            assertContains("steps", check(chain(60, definition, "{'minProperties':1}"), "{'a':1}"));
        }
        assertContains("steps", check(chain(60, "{'anyOf':[NEXT,NEXT]}", "{'minimum':2}"), "1"));
    }

    @Test
    void alternativesThatShareARecursivePropertyTakeLinearTime() throws Exception {
        String text = "{'oneOf':["
                + joined(4, i -> "{'type':'object','properties':{'of':{'$ref':'#'},'op':{'const':" + i + "}}}") + "]}";
        assertEquals(VALID, check(text, "{'op':3,'of':".repeat(70) + "{'op':0}" + "}".repeat(70)));
    }

    @Test
    void manyAlternativesForManyItemsStayWithinTheLimit() throws Exception {
        String constants = "{'items':{'oneOf':[" + joined(250, i -> "{'const':'c" + i + "'}") + "]}}";
        assertEquals(VALID, check(constants, "[" + joined(1000, i -> "'c" + i % 250 + "'") + "]"));
        String objects = "{'items':{'oneOf':[" + joined(50, i -> "{'properties':{'kind':{'const':" + i + "}}}") + "]}}";
        assertEquals(VALID, check(objects, "[" + joined(1000, i -> "{'kind':" + i % 50 + "}") + "]"));
    }

    @Test
    void unionOfManyConstantsFitsTheBudgetOfShortItems() throws Exception {
        String alternatives = joined(250, i -> "{'title':'t','const':" + i + "}")
                + ",{'type':'null'},{'type':'integer','minimum':249},{'type':'string','const':-2},{'const':[1]}";
        String items = joined(5000, i -> String.valueOf(i % 10));
        for (String keyword : List.of("oneOf", "anyOf")) {
            // With contains, the array is not streamed.
            for (String beside : List.of("", "'contains':{},")) {
                String schema = "{" + beside + "'items':{'" + keyword + "':[" + alternatives + "]}}";
                assertEquals(VALID, check(schema, "[" + items + ",1.0,null,250,[1]]"));
                assertContains("[5000]: the value matches no alternative", check(schema, "[" + items + ",-1]"));
                assertContains("no alternative of " + keyword, check(schema, "[-2]"));
                if (keyword.equals("oneOf")) {
                    assertContains("more than one", check(schema, "[249]"));
                } else {
                    assertEquals(VALID, check(schema, "[249]"));
                }
            }
        }
        assertContains("limit", check("{'oneOf':[" + alternatives + ",{'$ref':'#'}]}", "1"));
    }

    @Test
    void hugeNumbersAreRefusedWhateverTheSchema() throws Exception {
        for (String text : List.of("true", INTEGER, "{'multipleOf':0.7}", "{'enum':[1]}", "{'minimum':0}")) {
            assertContains("exponent", check(text, "1e999999999"));
            assertContains("exponent", check(text, "1E-99999999999999"));
            assertContains("longer than the limit", check(text, "7".repeat(500_000)));
        }
        assertEquals(VALID, check("{'multipleOf':1e-1000,'type':'integer'}", "1e1000"));
    }

    @Test
    void longNameIsRefused() throws Exception {
        assertContains("name is longer", check("true", "{'" + "n".repeat(5000) + "':1}"));
    }

    @Test
    void uniqueItemsIsFastWhenHashCodesCollide() throws Exception {
        String items = joined(
                1 << 15,
                i -> "['"
                        + Integer.toBinaryString(i | 1 << 15).replace("0", "Aa").replace("1", "BB") + "']");
        assertEquals(VALID, check("{'uniqueItems':true}", "[" + items + "]"));
    }

    @Test
    void catastrophicPatternsEndForValuesAndNames() throws Exception {
        String text = "a".repeat(60) + "!";
        assertContains("does not match", check("{'pattern':'^(a+)+$'}", "'" + text + "'"));
        String lookahead = "^(?=a)(.*a){20}$";
        assertContains("steps", check("{'pattern':'" + lookahead + "'}", "'" + text + "'"));
        assertContains(
                "steps",
                check("{'patternProperties':{'" + lookahead + "':{}},'maxProperties':1}", "{'" + text + "':1}"));
    }

    @Test
    void storedPatternThatCannotBeCompiledRefusesStrings() throws Exception {
        assertContains("cannot be used", check("{'not':{'pattern':'('}}", "'a'"));
    }

    private static String check(String schema, String payload) throws Exception {
        return bounded(() -> verdict(stored(schema), payload));
    }
}
