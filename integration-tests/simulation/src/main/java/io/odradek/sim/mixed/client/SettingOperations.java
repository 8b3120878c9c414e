package io.odradek.sim.mixed.client;

import io.odradek.sim.client.TierSwitch;
import io.odradek.sim.mixed.model.AccessChecker;
import io.odradek.sim.mixed.model.AccessChecker.Access;
import io.odradek.sim.mixed.model.ClusterModel;
import io.odradek.sim.mixed.model.ShareDeliveryChecker;
import io.odradek.wire.message.AlterClientQuotasRequest;
import io.odradek.wire.message.AlterClientQuotasResponse;
import io.odradek.wire.message.CreateAclsRequest;
import io.odradek.wire.message.CreateAclsResponse;
import io.odradek.wire.message.DeleteAclsRequest;
import io.odradek.wire.message.DeleteAclsResponse;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.odradek.wire.message.IncrementalAlterConfigsResponse;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Admin operations on configs, ACLs and quotas. Each sends one request and then continues, whatever its outcome. */
final class SettingOperations {
    // Kafka's codes of resource types, pattern types, operations and permissions.
    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte GROUP = 32;
    private static final byte ANY = 1;
    private static final byte LITERAL = 3;
    private static final byte PREFIXED = 4;
    private static final byte ALL_OPERATIONS = 2;
    private static final byte ALLOW = 3;

    private final MixedClient client;
    private final MixedPlan plan;
    private final List<String> clientIds;
    private int unconfirmedConfigChanges;

    SettingOperations(MixedClient client, MixedPlan plan, List<String> clientIds) {
        this.client = client;
        this.plan = plan;
        this.clientIds = clientIds;
    }

    /** Whether every config change was confirmed, so that none can take effect later. */
    boolean configsSettled() {
        return unconfirmedConfigChanges == 0;
    }

    void changeTopicConfig(String topic, Runnable then) {
        var choice = client.pick(List.copyOf(plan.topicConfigs().entrySet()));
        alterConfig(TOPIC, topic, choice.getKey(), client.oneIn(8) ? null : client.pick(choice.getValue()), then);
    }

    void switchTiering(String topic, Runnable then) {
        var changes = client.pick(plan.tierSwitches()).changes().entrySet().stream()
                .map(change -> config(change.getKey(), change.getValue().isEmpty() ? null : change.getValue()))
                .toList();
        alterConfigs(TOPIC, topic, changes, then);
    }

    void changeCleanerThreads(Runnable then) {
        alterConfig(BROKER, "", "log.cleaner.threads", String.valueOf(1 + client.nextInt(3)), then);
    }

    void setShareGroupConfig(String key, String value, Runnable then) {
        alterConfig(GROUP, ShareDeliveryChecker.GROUP, key, value, then);
    }

    /** @param value null deletes the config */
    private void alterConfig(byte type, String name, String key, @Nullable String value, Runnable then) {
        alterConfigs(type, name, List.of(config(key, value)), then);
    }

    private static AlterableConfig config(String key, @Nullable String value) {
        return new AlterableConfig(key, (byte) (value == null ? 1 : 0), value);
    }

    private void alterConfigs(byte type, String name, List<AlterableConfig> configs, Runnable then) {
        var request = new IncrementalAlterConfigsRequest(
                List.of(new IncrementalAlterConfigsRequest.AlterConfigsResource(type, name, configs)), false);
        unconfirmedConfigChanges++;
        client.send(
                client.anyBroker(),
                request,
                1,
                IncrementalAlterConfigsResponse.class,
                (response, _) -> {
                    var result = response.responses().getFirst();
                    if (TierSwitch.isFeaturePending(result.errorMessage())
                            || client.succeeded(result.errorCode(), response)) {
                        unconfirmedConfigChanges--;
                    }
                    then.run();
                },
                then);
    }

    /** Without this ACL, the first denial on a topic would lock out all other users as well. */
    void allowEveryone(Runnable then) {
        createAcl(
                new CreateAclsRequest.AclCreation(
                        TOPIC, ClusterModel.TOPIC_PREFIX, PREFIXED, "User:*", "*", ALL_OPERATIONS, ALLOW),
                then);
    }

    void deny(String topic, Runnable then) {
        String principal = "User:" + (client.oneIn(2) ? "*" : client.pick(clientIds));
        Access access = client.oneIn(3) ? Access.WRITE : Access.READ;
        createAcl(
                new CreateAclsRequest.AclCreation(
                        TOPIC, topic, LITERAL, principal, "*", access.aclOperation(), AccessChecker.DENY),
                then);
    }

    private void createAcl(CreateAclsRequest.AclCreation acl, Runnable then) {
        client.send(
                client.anyBroker(),
                new CreateAclsRequest(List.of(acl)),
                3,
                CreateAclsResponse.class,
                (response, _) -> {
                    client.succeeded(response.results().getFirst().errorCode(), response);
                    then.run();
                },
                then);
    }

    void removeDenials(Runnable then) {
        var filter = new DeleteAclsRequest.DeleteAclsFilter(TOPIC, null, ANY, null, null, ANY, AccessChecker.DENY);
        client.send(
                client.anyBroker(),
                new DeleteAclsRequest(List.of(filter)),
                3,
                DeleteAclsResponse.class,
                (response, _) -> {
                    client.succeeded(response.filterResults().getFirst().errorCode(), response);
                    then.run();
                },
                then);
    }

    void setQuotas(Runnable then) {
        alterQuotas(List.of(client.pick(clientIds)), client.pick(List.of(50, 400)), then);
    }

    void removeQuotas(Runnable then) {
        alterQuotas(clientIds, 0, then);
    }

    /** @param byteRate 0 removes the quotas */
    private void alterQuotas(List<String> ids, int byteRate, Runnable then) {
        var changes = Stream.of(Access.values())
                .map(access -> new AlterClientQuotasRequest.OpData(access.quota(), byteRate, byteRate == 0))
                .toList();
        var entries = ids.stream()
                .map(id -> new AlterClientQuotasRequest.EntryData(
                        List.of(new AlterClientQuotasRequest.EntityData("client-id", id)), changes))
                .toList();
        client.send(
                client.anyBroker(),
                new AlterClientQuotasRequest(entries, false),
                1,
                AlterClientQuotasResponse.class,
                (response, _) -> {
                    response.entries().forEach(entry -> client.succeeded(entry.errorCode(), response));
                    then.run();
                },
                then);
    }
}
