package io.odradek.http.console;

import io.odradek.http.console.client.RegistryConnector;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.console.messages.MessageBrowser;
import io.odradek.http.console.pages.AclPages;
import io.odradek.http.console.pages.ClusterPages;
import io.odradek.http.console.pages.ConfigPages;
import io.odradek.http.console.pages.DeletedTopicPages;
import io.odradek.http.console.pages.ExplainPage;
import io.odradek.http.console.pages.GroupActionPages;
import io.odradek.http.console.pages.GroupPages;
import io.odradek.http.console.pages.HistoryPage;
import io.odradek.http.console.pages.MirrorPage;
import io.odradek.http.console.pages.PartitionActionPages;
import io.odradek.http.console.pages.QuotaPages;
import io.odradek.http.console.pages.ReassignmentPages;
import io.odradek.http.console.pages.ReassignmentPlanPages;
import io.odradek.http.console.pages.SchemaActionPages;
import io.odradek.http.console.pages.SchemaPages;
import io.odradek.http.console.pages.TablePage;
import io.odradek.http.console.pages.TopicConsumersPage;
import io.odradek.http.console.pages.TopicPages;
import io.odradek.http.console.pages.TransactionPages;
import io.odradek.http.console.pages.UserPages;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** The pages of the web console's JSON API, by method and path. No GET request changes anything. */
final class ConsoleRoutes {
    interface Page {
        Object handle(UserContext context, RequestParams params) throws ExecutionException, InterruptedException;
    }

    private ConsoleRoutes() {}

    /** @param registry null if the console has no schema registry */
    static Map<String, Page> of(@Nullable RegistryConnector registry) {
        Map<String, Page> routes = new HashMap<>();
        var messageBrowser = new MessageBrowser(registry);
        routes.put("GET /api/cluster", (context, _) -> ClusterPages.overview(context));
        routes.put("GET /api/health", (context, _) -> ClusterPages.health(context));
        routes.put("GET /api/broker", ClusterPages::broker);
        routes.put("GET /api/quorum", (context, _) -> ClusterPages.quorum(context));
        routes.put("GET /api/topics", TopicPages::list);
        routes.put("POST /api/topics", TopicPages::create);
        routes.put("GET /api/topic", TopicPages::partitions);
        routes.put("POST /api/topic/delete", TopicPages::delete);
        routes.put("GET /api/topic/consumers", TopicConsumersPage::step);
        routes.put("POST /api/topic/partitions", PartitionActionPages::addPartitions);
        routes.put("GET /api/topic/delete-records", PartitionActionPages::planDeletion);
        routes.put("POST /api/topic/delete-records", PartitionActionPages::deleteRecords);
        routes.put("GET /api/mirrors", MirrorPage::list);
        routes.put("GET /api/tables", TablePage::list);
        routes.put("GET /api/deleted", DeletedTopicPages::list);
        routes.put("POST /api/deleted/restore", DeletedTopicPages::restore);
        routes.put("POST /api/deleted/purge", DeletedTopicPages::purge);
        routes.put("GET /api/reassignments", ReassignmentPages::list);
        routes.put("GET /api/reassignment/proposal", ReassignmentPlanPages::propose);
        routes.put("POST /api/reassignment/preview", ReassignmentPlanPages::preview);
        routes.put("POST /api/reassignment/start", ReassignmentPlanPages::start);
        routes.put("POST /api/reassignment/cancel", ReassignmentPages::cancel);
        routes.put("POST /api/reassignment/unthrottle", ReassignmentPages::removeThrottle);
        routes.put("POST /api/messages", messageBrowser::search);
        routes.put("POST /api/messages/export", messageBrowser::export);
        routes.put("GET /api/message", messageBrowser::open);
        routes.put("POST /api/produce", messageBrowser::produce);
        routes.put("GET /api/groups", GroupPages::list);
        routes.put("GET /api/group", GroupPages::describe);
        routes.put("GET /api/group/members", GroupPages::members);
        routes.put("GET /api/group/reset", GroupActionPages::plan);
        routes.put("POST /api/group/reset", GroupActionPages::reset);
        routes.put("POST /api/group/delete", GroupActionPages::delete);
        routes.put("POST /api/group/delete-offsets", GroupActionPages::deleteOffsets);
        routes.put("GET /api/transactions", TransactionPages::list);
        routes.put("GET /api/configs", ConfigPages::list);
        routes.put("POST /api/configs", ConfigPages::alter);
        routes.put("GET /api/users", UserPages::list);
        routes.put("POST /api/users", UserPages::alter);
        routes.put("GET /api/acls", AclPages::list);
        routes.put("POST /api/acls", AclPages::alter);
        routes.put("GET /api/quotas", QuotaPages::list);
        routes.put("POST /api/quotas", QuotaPages::alter);
        routes.put("GET /api/history", new HistoryPage()::handle);
        routes.put("POST /api/explain", new ExplainPage()::handle);
        if (registry != null) {
            var schemas = new SchemaPages(registry);
            routes.put("GET /api/schemas", schemas::list);
            routes.put("GET /api/subject", schemas::subject);
            routes.put("GET /api/subject/version", schemas::version);
            var actions = new SchemaActionPages(registry);
            routes.put("POST /api/subject/check", actions::check);
            routes.put("POST /api/subject/register", actions::register);
            routes.put("POST /api/subject/compatibility", actions::setCompatibility);
            routes.put("POST /api/subject/delete", actions::delete);
        }
        return routes;
    }
}
