package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.object;

import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.jspecify.annotations.Nullable;

/** The web console's handlers that list, set and remove client quotas. */
public final class QuotaPages {
    private static final String DEFAULT = "<default>";
    private static final List<String> TYPES =
            List.of(ClientQuotaEntity.USER, ClientQuotaEntity.CLIENT_ID, ClientQuotaEntity.IP);

    private QuotaPages() {}

    public static Object list(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        context.admin()
                .describeClientQuotas(ClientQuotaFilter.all())
                .entities()
                .get()
                .forEach((entity, quotas) -> quotas.forEach((key, value) -> {
                    var row = object();
                    entity.entries().forEach((type, name) -> row.put(type, Objects.toString(name, DEFAULT)));
                    row.putAll(object("key", key, "value", Double.isFinite(value) ? value : null));
                    rows.add(row);
                }));
        return ListPage.of(
                rows.stream().sorted(Comparator.comparing(Object::toString)),
                row -> row.values().toString(),
                params);
    }

    public static Object alter(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        boolean remove = params.flag("remove");
        Map<String, @Nullable String> entity = new HashMap<>();
        for (String type : TYPES) {
            String name = remove ? params.exact(type) : params.text(type);
            if (!name.isEmpty()) {
                entity.put(type, name.equals(DEFAULT) ? null : name);
            }
        }
        if (entity.isEmpty()) {
            throw ConsoleErrors.invalid("A quota needs an entity: specify a user, a client id or an IP address, or "
                    + DEFAULT + " for the default of that type.");
        }
        var change = new ClientQuotaAlteration.Op(params.name("key"), remove ? null : value(params));
        context.admin()
                .alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(entity), List.of(change))))
                .all()
                .get();
        return Map.of();
    }

    private static double value(RequestParams params) {
        return params.text("value").matches("\\d{0,18}\\.\\d{1,18}")
                ? Double.parseDouble(params.text("value"))
                : (double) params.number("value", 0, Long.MAX_VALUE);
    }
}
