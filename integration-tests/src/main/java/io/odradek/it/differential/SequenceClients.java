package io.odradek.it.differential;

import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;

/** All simulated clients of one request sequence on one server. */
final class SequenceClients {
    private final Session session;
    private final TopicCalls topics;
    private final ConfigCalls configs;
    private final LogCalls log;
    private final StoredState stored;
    private final ConnectionCalls connections;
    private final GroupCalls groups;
    private final ProducerCalls producers;
    private final ClassicGroupCalls classic;
    private final ConsumerGroupCalls consumer;
    private final StreamsGroupCalls streams;
    private final ShareGroupCalls share;

    SequenceClients(Session session) {
        this.session = session;
        topics = new TopicCalls(session, session.topics());
        configs = new ConfigCalls(session, session.topics());
        log = new LogCalls(session);
        stored = new StoredState(session, session.topics());
        connections = new ConnectionCalls(session, log, stored);
        groups = new GroupCalls(session);
        producers = new ProducerCalls(session, groups);
        classic = new ClassicGroupCalls(session, groups);
        consumer = new ConsumerGroupCalls(session, groups);
        streams = new StreamsGroupCalls(session, groups);
        share = new ShareGroupCalls(session, groups);
    }

    /** Runs one step. Returns the reason if it could not be completed. */
    Optional<String> run(Step step, boolean last) {
        try {
            action(step.operation()).accept(new Dice(step.seed()));
            if (last || !step.pipelined()) {
                session.flush();
            }
            return Optional.empty();
        } catch (NoResponseException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Consumer<Dice> action(Operation operation) {
        return switch (operation) {
            case CREATE_PRIMARY_TOPIC -> topics::createPrimary;
            case CREATE_TOPICS -> topics::create;
            case DELETE_TOPICS -> topics::delete;
            case ADD_PARTITIONS -> topics::addPartitions;
            case METADATA -> topics::metadata;
            case DESCRIBE_TOPICS -> topics::describe;
            case ELECT_OR_REASSIGN -> topics::electOrReassign;
            case ALTER_CONFIGS -> configs::alter;
            case DESCRIBE_CONFIGS -> configs::describe;
            case ACLS -> configs::acls;
            case QUOTAS -> configs::quotas;
            case PRODUCE -> log::produce;
            case FETCH -> log::fetch;
            case FETCH_IN_SESSION -> log::fetchInSession;
            case FETCH_AND_WAIT -> log::fetchAndWait;
            case PRODUCE_MALFORMED -> log::produceMalformed;
            case PRODUCE_WITHOUT_ACKS -> connections::produceWithoutAcks;
            case PRODUCE_AND_CLOSE -> connections::produceAndClose;
            case PRODUCE_AS_CROWD -> new ProducerCrowd(session)::produce;
            case ABANDON_FETCH -> connections::abandonFetch;
            case STOP_READING -> connections::stopReading;
            case READ_STORED_STATE -> _ -> stored.read();
            case LIST_OFFSETS -> log::listOffsets;
            case OFFSET_FOR_LEADER_EPOCH -> log::offsetForLeaderEpoch;
            case DELETE_RECORDS -> log::deleteRecords;
            case INIT_PRODUCER -> producers::init;
            case PRODUCE_WITH_ID -> producers::produce;
            case ADD_TO_TRANSACTION -> producers::addPartitions;
            case COMMIT_IN_TRANSACTION -> producers::commitOffsets;
            case END_TRANSACTION -> producers::end;
            case DESCRIBE_PRODUCERS -> producers::describe;
            case COMMIT_OFFSETS -> groups::commit;
            case FETCH_OFFSETS -> groups::fetchOffsets;
            case DELETE_OFFSETS -> groups::deleteOffsets;
            case DELETE_GROUPS -> groups::delete;
            case INSPECT_GROUPS -> groups::inspect;
            case CLASSIC_JOIN -> classic::join;
            case CLASSIC_SYNC -> classic::sync;
            case CLASSIC_HEARTBEAT -> classic::heartbeat;
            case CLASSIC_LEAVE -> classic::leave;
            case CLASSIC_DESCRIBE -> dice -> groups.describe(ApiKeys.DESCRIBE_GROUPS, dice);
            case CONSUMER_HEARTBEAT -> consumer::heartbeat;
            case CONSUMER_LEAVE -> consumer::leave;
            case CONSUMER_DESCRIBE -> dice -> groups.describe(ApiKeys.CONSUMER_GROUP_DESCRIBE, dice);
            case STREAMS_HEARTBEAT -> streams::heartbeat;
            case STREAMS_LEAVE -> streams::leave;
            case STREAMS_DESCRIBE -> dice -> groups.describe(ApiKeys.STREAMS_GROUP_DESCRIBE, dice);
            case SHARE_CONFIGURE -> share::configure;
            case SHARE_HEARTBEAT -> share::heartbeat;
            case SHARE_LEAVE -> share::leave;
            case SHARE_FETCH -> share::fetch;
            case SHARE_ACKNOWLEDGE -> share::acknowledge;
            case SHARE_OFFSETS -> share::startOffsets;
            case SHARE_DESCRIBE -> dice -> groups.describe(ApiKeys.SHARE_GROUP_DESCRIBE, dice);
        };
    }
}
