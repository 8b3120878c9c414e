package io.odradek.http.console.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.http.server.HttpError;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.api.Test;

final class RequestParamsTest {
    @Test
    void valuesAreParsedLeniently() {
        var params = new RequestParams("n=%EF%BB%BF+1,200+&m=scram-sha-256&key=+a+&c=a+%3D+b%3Dc%0D%0A%0D%0Ad%3D");
        assertEquals(1200, params.index("n"));
        assertEquals(ScramMechanism.SCRAM_SHA_256, params.choice("m", ScramMechanism.class));
        assertEquals(" a ", params.exact("key"));
        assertEquals(List.of(Map.entry("a", "b=c"), Map.entry("d", "")), params.pairs("c"));
    }

    @Test
    void numbersUseAll64BitsAndNoMore() {
        var params = new RequestParams("max=9,223,372,036,854,775,807&over=9223372036854775808");
        assertEquals(Long.MAX_VALUE, params.number("max", 0, Long.MAX_VALUE));
        assertThrows(HttpError.class, () -> params.number("over", Long.MIN_VALUE, Long.MAX_VALUE));
    }

    @Test
    void invalidValuesAreRejected() {
        for (String query : List.of("", "n=-1", "n=1,2", "n=4294967296", "n=%zz", "n=1" + "&".repeat(40))) {
            assertThrows(HttpError.class, () -> new RequestParams(query).index("n"), query);
        }
        assertThrows(HttpError.class, () -> new RequestParams("o=any").choice("o", AclOperation.class));
    }

    @Test
    void listsAreFilteredByAllWordsAndAPageBeyondTheEndIsTheLast() {
        var listing = ListPage.of(
                IntStream.range(0, 54).boxed(),
                i -> i % 2 == 0 ? "Even number" : "odd number",
                new RequestParams("q=NUM+even&page=9"));
        assertEquals(new ListPage<>(List.of(50, 52), 27, 1, 25), listing);
    }
}
