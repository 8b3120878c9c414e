package io.odradek.broker.authorizer;

import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.broker.authorizer.acl.AclOperation;
import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.DescribeConfigsResponse;
import io.odradek.wire.message.DescribeConfigsResponse.DescribeConfigsResult;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The permissions for deleted topics. A name can pass to a new owner, so only an administrator restores or purges a topic,
 * within the ACLs of the name that it had. The controller verifies that the name in a request is that of its id.
 */
final class DeletedTopicGuards {
    private static final int TOPIC = 2;

    private static final AclAction ADMINISTRATION =
            AclOperation.ALTER.cluster().deniedAs(ErrorCode.TOPIC_AUTHORIZATION_FAILED);

    private DeletedTopicGuards() {}

    static @Nullable AclAction toRestore(CreatableTopic topic) {
        return source(topic).isPresent() ? ADMINISTRATION : null;
    }

    /** @param name in DeleteTopics */
    static @Nullable AclAction toPurge(@Nullable String name) {
        return DeletedTopicAddress.parse(name).isPresent() ? ADMINISTRATION : null;
    }

    /** The topic name whose ACLs apply to a name in DeleteTopics, which may be the address of a deleted topic. */
    static String aclName(String name) {
        return DeletedTopicAddress.parse(name).map(DeletedTopicAddress::name).orElse(name);
    }

    /** Restoring under another name moves the records to other ACLs, so the client must be able to read them. */
    static @Nullable AclAction toRename(CreatableTopic topic) {
        return source(topic)
                .filter(name -> !name.equals(topic.name()))
                .map(AclOperation.READ::topic)
                .orElse(null);
    }

    /** A shorter retention would delete the restored records. */
    static @Nullable AclAction toOverrideConfigs(CreatableTopic topic) {
        boolean overrides = topic.configs().stream()
                .anyMatch(config -> !config.name().equals(UndeleteProtocol.RESTORE_FROM)
                        && !config.name().equals(UndeleteProtocol.ACCEPT_DATA_LOSS));
        return source(topic)
                .filter(_ -> overrides)
                .map(AclOperation.ALTER_CONFIGS::topic)
                .orElse(null);
    }

    /** Of repeated configs the last counts, as on the controller. */
    private static Optional<String> source(CreatableTopic topic) {
        return topic.configs().reversed().stream()
                .filter(config -> config.name().equals(UndeleteProtocol.RESTORE_FROM))
                .findFirst()
                .flatMap(config -> DeletedTopicAddress.parse(config.value()))
                .map(DeletedTopicAddress::name);
    }

    static boolean isListing(int resourceType, String resourceName) {
        return resourceType == TOPIC && resourceName.equals(UndeleteProtocol.LISTING);
    }

    /** Removes from a listing the topics that the client may not describe. */
    static DescribeConfigsResponse filter(DescribeConfigsResponse response, ClientPermissions permissions) {
        return response.withResults(response.results().stream()
                .map(result ->
                        isListing(result.resourceType(), result.resourceName()) ? filter(result, permissions) : result)
                .toList());
    }

    private static DescribeConfigsResult filter(DescribeConfigsResult listing, ClientPermissions permissions) {
        return listing.withConfigs(listing.configs().stream()
                .filter(entry -> DeletedTopicAddress.parse(entry.name())
                        .map(topic -> permissions.has(AclOperation.DESCRIBE.topic(topic.name())))
                        .orElse(true))
                .toList());
    }
}
