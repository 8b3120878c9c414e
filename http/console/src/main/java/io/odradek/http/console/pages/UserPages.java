package io.odradek.http.console.pages;

import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ListPage;
import io.odradek.http.console.http.RequestParams;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;

/** The web console's handlers that list, create and delete SCRAM users. */
public final class UserPages {
    private static final int ITERATIONS = 8192;

    private UserPages() {}

    public static Object list(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        var credentials = new TreeMap<>(
                        context.admin().describeUserScramCredentials().all().get())
                .values().stream()
                        .flatMap(user -> user.credentialInfos().stream().map(info -> Map.entry(user.name(), info)));
        return ListPage.of(credentials, Map.Entry::getKey, params)
                .map(e -> new Row(
                        e.getKey(),
                        e.getValue().mechanism().mechanismName(),
                        e.getValue().iterations()));
    }

    public static Object alter(UserContext context, RequestParams params)
            throws ExecutionException, InterruptedException {
        var mechanism = params.choice("mechanism", ScramMechanism.class);
        UserScramCredentialAlteration change = params.flag("remove")
                ? new UserScramCredentialDeletion(params.name("user"), mechanism)
                : new UserScramCredentialUpsertion(
                        params.name("user").strip(),
                        new ScramCredentialInfo(mechanism, ITERATIONS),
                        params.name("password"));
        context.admin().alterUserScramCredentials(List.of(change)).all().get();
        return Map.of();
    }

    public record Row(String user, String mechanism, int iterations) {}
}
