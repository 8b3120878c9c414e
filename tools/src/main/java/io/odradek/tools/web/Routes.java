package io.odradek.tools.web;

import io.odradek.tools.web.client.Visit;
import io.odradek.tools.web.http.Params;
import io.odradek.tools.web.http.Refusal;
import io.odradek.tools.web.messages.Messages;
import io.odradek.tools.web.pages.AclPages;
import io.odradek.tools.web.pages.ClusterPages;
import io.odradek.tools.web.pages.ConfigPages;
import io.odradek.tools.web.pages.ExplainPage;
import io.odradek.tools.web.pages.GroupPages;
import io.odradek.tools.web.pages.QuotaPages;
import io.odradek.tools.web.pages.TopicPages;
import io.odradek.tools.web.pages.UserPages;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/** Everything that the pages can ask of the cluster. No GET changes anything. */
final class Routes {
    interface Route {
        Object answer(Visit visit, Params params) throws ExecutionException, InterruptedException;
    }

    private final Map<String, Route> routes = new HashMap<>();

    Routes() {
        var messages = new Messages();
        routes.put("GET /api/cluster", (visit, _) -> ClusterPages.overview(visit));
        routes.put("GET /api/quorum", (visit, _) -> ClusterPages.quorum(visit));
        routes.put("GET /api/topics", TopicPages::list);
        routes.put("POST /api/topics", TopicPages::create);
        routes.put("GET /api/topic", TopicPages::partitions);
        routes.put("POST /api/topic/delete", TopicPages::delete);
        routes.put("POST /api/messages", messages::search);
        routes.put("GET /api/message", messages::open);
        routes.put("POST /api/produce", Messages::produce);
        routes.put("GET /api/groups", GroupPages::list);
        routes.put("GET /api/group", GroupPages::describe);
        routes.put("GET /api/group/reset", GroupPages::plan);
        routes.put("POST /api/group/reset", GroupPages::reset);
        routes.put("GET /api/configs", ConfigPages::list);
        routes.put("POST /api/configs", ConfigPages::alter);
        routes.put("GET /api/users", UserPages::list);
        routes.put("POST /api/users", UserPages::alter);
        routes.put("GET /api/acls", AclPages::list);
        routes.put("POST /api/acls", AclPages::alter);
        routes.put("GET /api/quotas", QuotaPages::list);
        routes.put("POST /api/quotas", QuotaPages::alter);
        routes.put("POST /api/explain", new ExplainPage()::answer);
    }

    Route find(String methodAndPath) {
        Route route = routes.get(methodAndPath);
        if (route == null) {
            throw new Refusal(404, "This console knows no such request: reload the page.");
        }
        return route;
    }
}
