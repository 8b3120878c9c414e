package io.odradek.sim.plant;

import io.odradek.broker.app.BrokerCore;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.Uuids;
import io.odradek.log.io.Disk;
import io.odradek.log.journal.Journal;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.Drives;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.control.AlterPartitionItem;
import io.odradek.wire.control.AlterPartitionRequest;
import io.odradek.wire.control.AlterTieringRequest;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.IsrMember;
import io.odradek.wire.control.MetadataUpdate;
import io.odradek.wire.control.Register;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.message.AddPartitionsToTxnResponse;
import io.odradek.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import io.odradek.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnResult;
import io.odradek.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.EpochEndOffset;
import io.odradek.wire.message.FetchResponse.FetchableTopicResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import io.odradek.wire.message.WriteTxnMarkersRequest;
import io.odradek.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.odradek.wire.message.WriteTxnMarkersResponse;
import io.odradek.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import io.odradek.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import io.odradek.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The bugs for mutation testing of the checkers. Each simulates one wrong line of code. */
public enum PlantedBug implements BugHooks {
    /** A leader and its followers acknowledge records that no disk has. */
    LOG_NOT_SYNCED("records are acknowledged before they are fsynced") {
        @Override
        public Disk disk(int host, Disk real) {
            return BuggyDisk.withoutSync(real, path -> ends(path, ".log"));
        }
    },
    JOURNAL_NOT_SYNCED("records are acknowledged before the journal is fsynced") {
        @Override
        public Disk disk(int host, Disk real) {
            return BuggyDisk.withoutSync(real, path -> ends(path, Journal.VISIBLE_NAME));
        }
    },
    /** A follower claims that its whole log is fsynced. */
    FOLLOWER_CLAIMS_FLUSHED("a follower reports its log end offset as its flushed offset") {
        @Override
        public Request onPeerRequest(int host, Request request) {
            return fetches(request, p -> with(p, p.currentLeaderEpoch(), p.fetchOffset()));
        }
    },
    TRUNCATION_SKIPPED("a follower ignores the diverging epoch and does not truncate") {
        @Override
        public Response onPeerResponse(int host, Response response) {
            return partitions(
                    response,
                    p -> with(p, p.highWatermark(), EpochEndOffset.builder().build()));
        }
    },
    WATERMARK_FORGED("a follower sets its high watermark a few records too high") {
        @Override
        public Response onPeerResponse(int host, Response response) {
            return partitions(response, p -> with(p, p.highWatermark() + 3, p.divergingEpoch()));
        }
    },
    STALE_EPOCH_ACCEPTED("a follower omits the leader epoch from its fetches") {
        @Override
        public Request onPeerRequest(int host, Request request) {
            return fetches(request, p -> with(p, -1, p.flushedOffset()));
        }
    },
    ISR_NOT_CHECKED("a leader adds every replica to the ISR, caught up or not") {
        @Override
        public Object onMessageToController(int host, Object message) {
            if (!(message instanceof AlterPartitionRequest request)) {
                return message;
            }
            AlterPartitionRequest.Builder all = request.toBuilder().clearPartitions();
            for (AlterPartitionItem item : request.getPartitionsList()) {
                AlterPartitionItem.Builder one = item.toBuilder().clearNewIsr();
                for (int id = 1; id <= 3; id++) {
                    one.addNewIsr(IsrMember.newBuilder().setBrokerId(id).setBrokerEpoch(-1));
                }
                all.addPartitions(one);
            }
            return all.build();
        }
    },
    VOTE_NOT_PERSISTED("a controller does not persist its vote") {
        @Override
        public Disk disk(int host, Disk real) {
            return BuggyDisk.withoutRename(real, path -> ends(path, "quorum-state"));
        }
    },
    METADATA_NOT_SYNCED("metadata log appends are acknowledged before they are fsynced") {
        @Override
        public Disk disk(int host, Disk real) {
            return BuggyDisk.withoutSync(real, path -> ends(path, ".raftlog"));
        }
    },
    METADATA_CHANGE_LOST("a broker drops one metadata change in twenty") {
        @Override
        public @Nullable Object onMessageFromController(int host, Object message) {
            boolean dropped = message instanceof MetadataUpdate update
                    && update.hasChange()
                    && update.getChange().getOffset() % 20 == 7;
            return dropped ? null : message;
        }
    },
    EPOCHS_NOT_KEPT("a log's leader epochs are not checkpointed") {
        @Override
        public Disk disk(int host, Disk real) {
            return BuggyDisk.withoutRename(real, path -> ends(path, "leader-epoch-checkpoint"));
        }
    },
    REQUESTS_UNNAMED("a broker forwards requests without a request id, so retries are not deduplicated") {
        @Override
        public Object onMessageToController(int host, Object message) {
            return message instanceof ForwardRequest request
                    ? request.toBuilder().clearRequestId().build()
                    : message;
        }
    },
    CHECKPOINTS_LEFT_OPEN("a broker leaks the file handles of its checkpoints") {
        @Override
        public Disk disk(int host, Disk real) {
            return BuggyDisk.withoutClose(real, path -> ends(path, "checkpoint.tmp"));
        }
    },
    DISKS_KNOWN_BY_NODE("a broker registers its original directory ids, whatever disks it has") {
        @Override
        public Object onMessageToController(int host, Object message) {
            return registered(message, register -> {
                int count = register.getLogDirsCount();
                register.clearLogDirs().clearServed();
                for (int i = 0; i < count; i++) {
                    register.addLogDirs(Uuids.toProto(Drives.firstId(host, i)));
                }
                register.setUncleanShutdown(false).clearUncleanLogDirs();
            });
        }
    },
    MOUNT_POINT_FORMATTED("startup formats an empty mount point with the missing disk's directory id") {
        @Override
        public boolean formatsMountPoints() {
            return true;
        }

        @Override
        public Object onMessageToController(int host, Object message) {
            return registered(
                    message,
                    register -> register.clearServed().setUncleanShutdown(false).clearUncleanLogDirs());
        }
    },
    MARKS_NOT_TOLD("a broker registers without the served offsets of its directories") {
        @Override
        public Object onMessageToController(int host, Object message) {
            return registered(message, Register.Builder::clearServed);
        }
    },
    VOTERS_KNOWN_BY_ID("controllers ask for votes by node id alone, so a replaced disk votes") {
        @Override
        public RaftMessage onRaftMessage(RaftMessage message) {
            return message instanceof RaftMessage.VoteRequest vote
                    ? new RaftMessage.VoteRequest(
                            vote.term(),
                            vote.preVote(),
                            vote.lastIndex(),
                            vote.lastTerm(),
                            vote.transfer(),
                            vote.candidateDirectory(),
                            Voter.NO_DIRECTORY)
                    : message;
        }
    },
    TRANSACTIONS_NOT_ASKED_FOR("a leader accepts transactional records that the coordinator has not verified") {
        @Override
        public Response onPeerResponse(int host, Response response) {
            return response instanceof AddPartitionsToTxnResponse original
                    ? original.toBuilder()
                            .errorCode(NONE)
                            .resultsByTransaction(original.resultsByTransaction().stream()
                                    .map(PlantedBug::asVerified)
                                    .toList())
                            .build()
                    : response;
        }
    },
    MARKERS_NOT_REPEATED("a coordinator does not retry transaction markers that a leader rejected") {
        @Override
        public Response onPeerResponse(int host, Response response) {
            return response instanceof WriteTxnMarkersResponse original
                    ? new WriteTxnMarkersResponse(original.markers().stream()
                            .map(marker -> new WritableTxnMarkerResult(
                                    marker.producerId(),
                                    marker.topics().stream()
                                            .map(PlantedBug::asWritten)
                                            .toList()))
                            .toList())
                    : response;
        }
    },
    MARKERS_DISAGREE("one broker sends commit markers for aborted transactions") {
        @Override
        public Request onPeerRequest(int host, Request request) {
            return markers(request, m -> with(m, m.producerEpoch(), m.transactionResult() || host == 1));
        }
    },
    MARKERS_FENCE_NOBODY("a transaction marker does not bump the producer epoch") {
        @Override
        public Request onPeerRequest(int host, Request request) {
            return markers(
                    request,
                    m -> with(
                            m,
                            (short) (m.transactionVersion() >= 2 ? m.producerEpoch() - 1 : m.producerEpoch()),
                            m.transactionResult()));
        }
    },
    ABORTS_NOT_SYNCED("the aborted-transaction index is neither fsynced nor checksummed") {
        @Override
        public Disk disk(int host, Disk real) {
            return BuggyDisk.withoutSync(
                    BuggyDisk.withoutReading(real, path -> ends(path, ".checksums")), path -> ends(path, ".txnindex"));
        }
    },
    DECISIONS_NOT_SYNCED("a transaction's outcome is acknowledged before it is fsynced") {
        @Override
        public Disk disk(int host, Disk real) {
            return BuggyDisk.withoutSync(real, path -> path.toString().contains("__transaction_state"));
        }
    },
    STALE_LEADER_COMMITS("the controller accepts a manifest from the leader of an earlier epoch") {
        @Override
        public AlterTieringRequest onTieringRequest(AlterTieringRequest request, ClusterImage committed) {
            return UnfencedCommits.fromCurrentLeader(request, committed);
        }
    },
    STALE_GENERATION_COMMITTED("the controller accepts a manifest that expects an earlier generation") {
        @Override
        public AlterTieringRequest onTieringRequest(AlterTieringRequest request, ClusterImage committed) {
            return UnfencedCommits.onCurrentGeneration(request, committed);
        }
    },
    COMMITTABLE_KEYS_SWEPT("a sweep deletes keys that can still be committed") {
        @Override
        public ObjectStore store(ObjectStore real, Supplier<@Nullable BrokerCore> broker) {
            return new BuggyStore(real, broker, BuggyStore.Flaw.SWEEPS_COMMITTABLE_KEYS);
        }
    },
    OBJECTS_DELETED_BEFORE_HEAD("a replaced manifest is deleted before the new head is committed") {
        @Override
        public ObjectStore store(ObjectStore real, Supplier<@Nullable BrokerCore> broker) {
            return new BuggyStore(real, broker, BuggyStore.Flaw.DELETES_OLD_ROOT);
        }
    },
    SEGMENTS_DELETED_BEFORE_COMMIT("local segments are deleted before their upload is committed") {
        @Override
        public ObjectStore store(ObjectStore real, Supplier<@Nullable BrokerCore> broker) {
            return new BuggyStore(real, broker, BuggyStore.Flaw.DELETES_LOCAL_SEGMENTS);
        }
    };

    private static final short NONE = 0;

    private final String description;

    PlantedBug(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }

    /** Whether it is in the code of tiered storage. Those bugs are declared last. */
    public boolean needsTiering() {
        return compareTo(STALE_LEADER_COMMITS) >= 0;
    }

    private static Object registered(Object message, Consumer<Register.Builder> change) {
        if (!(message instanceof SessionRequest request) || !request.hasRegister()) {
            return message;
        }
        Register.Builder register = request.getRegister().toBuilder();
        change.accept(register);
        return request.toBuilder().setRegister(register).build();
    }

    private static AddPartitionsToTxnResult asVerified(AddPartitionsToTxnResult result) {
        return new AddPartitionsToTxnResult(
                result.transactionalId(),
                result.topicResults().stream()
                        .map(topic -> new AddPartitionsToTxnTopicResult(
                                topic.name(),
                                topic.resultsByPartition().stream()
                                        .map(p -> new AddPartitionsToTxnPartitionResult(p.partitionIndex(), NONE))
                                        .toList()))
                        .toList(),
                result.startedMs());
    }

    private static WritableTxnMarkerTopicResult asWritten(WritableTxnMarkerTopicResult topic) {
        return new WritableTxnMarkerTopicResult(
                topic.name(),
                topic.partitions().stream()
                        .map(p -> new WritableTxnMarkerPartitionResult(p.partitionIndex(), NONE))
                        .toList());
    }

    private static Request markers(Request request, UnaryOperator<WritableTxnMarker> change) {
        return request instanceof WriteTxnMarkersRequest writeMarkers
                ? new WriteTxnMarkersRequest(
                        writeMarkers.markers().stream().map(change).toList())
                : request;
    }

    private static WritableTxnMarker with(WritableTxnMarker marker, short epoch, boolean commit) {
        return new WritableTxnMarker(
                marker.producerId(),
                epoch,
                commit,
                marker.topics(),
                marker.coordinatorEpoch(),
                marker.transactionVersion(),
                marker.startedMs());
    }

    private static boolean ends(Path path, String with) {
        return String.valueOf(path.getFileName()).endsWith(with);
    }

    private static Request fetches(Request request, UnaryOperator<FetchPartition> change) {
        if (!(request instanceof FetchRequest fetch)) {
            return request;
        }
        List<FetchTopic> topics = fetch.topics().stream()
                .map(t -> new FetchTopic(
                        t.topic(),
                        t.topicId(),
                        t.partitions().stream().map(change).toList()))
                .toList();
        return fetch.toBuilder().topics(topics).build();
    }

    private static FetchPartition with(FetchPartition p, int leaderEpoch, long flushed) {
        return new FetchPartition(
                p.partition(),
                leaderEpoch,
                p.fetchOffset(),
                p.lastFetchedEpoch(),
                p.logStartOffset(),
                p.partitionMaxBytes(),
                p.replicaDirectoryId(),
                p.highWatermark(),
                flushed);
    }

    private static Response partitions(Response response, UnaryOperator<PartitionData> change) {
        if (!(response instanceof FetchResponse fetch)) {
            return response;
        }
        List<FetchableTopicResponse> topics = fetch.responses().stream()
                .map(t -> new FetchableTopicResponse(
                        t.topic(),
                        t.topicId(),
                        t.partitions().stream().map(change).toList()))
                .toList();
        return fetch.withResponses(topics);
    }

    private static PartitionData with(PartitionData p, long highWatermark, EpochEndOffset divergingEpoch) {
        return new PartitionData(
                p.partitionIndex(),
                p.errorCode(),
                highWatermark,
                p.lastStableOffset(),
                p.logStartOffset(),
                divergingEpoch,
                p.currentLeader(),
                p.snapshotId(),
                p.abortedTransactions(),
                p.preferredReadReplica(),
                p.records());
    }
}
