package io.odradek.broker.health;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.log.shard.Shard;
import io.odradek.wire.message.ProbeBrokerRequest;
import io.odradek.wire.message.ProbeBrokerResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a broker without a controller ask its peers whether it may go on serving. It may while all controllers are down, because nothing
 * changes then. But if only this broker has lost them, others may have taken over its partitions. Confined to the control event loop,
 * except for {@link #standing}.
 */
final class PeerMetadataCheck {
    private static final Logger LOG = LoggerFactory.getLogger(PeerMetadataCheck.class);
    private static final long ROUND_NANOS = 500_000_000;

    private enum Answer {
        NONE,
        WITHOUT_CONTROLLER,
        WITH_CONTROLLER
    }

    private final int brokerId;
    private final Shard control;
    private final MetadataView view;
    private final BrokerProbeSender sender;
    private final BooleanSupplier hasController;
    private final Runnable onOutdated;

    /** The latest answer of each peer that has been asked since the controller was lost. */
    private final Map<Integer, Answer> answers = new TreeMap<>();

    private final Set<Integer> pending = new HashSet<>();
    private @Nullable ProbeBrokerRequest question;
    private long missedOffset = -1;
    private int round;
    private boolean stopped;
    private volatile BrokerStanding standing = BrokerStanding.SERVING;

    PeerMetadataCheck(
            int brokerId,
            Shard control,
            MetadataView view,
            BrokerProbeSender sender,
            BooleanSupplier hasController,
            Runnable onOutdated) {
        this.brokerId = brokerId;
        this.control = control;
        this.view = view;
        this.sender = sender;
        this.hasController = hasController;
        this.onOutdated = onOutdated;
    }

    /** Thread-safe. */
    BrokerStanding standing() {
        return standing;
    }

    void stop() {
        stopped = true;
    }

    /** Repeats itself until {@link #stop}. */
    void runRound() {
        if (stopped || hasController.getAsBoolean()) {
            round = 0;
            ask(List.of());
            answers.clear();
        } else if (round++ > 0) { // By the second round, no peer has a lease from a controller that has failed.
            ask(ProbeTargets.toAsk(view.current(), brokerId, round, id -> answers.get(id) == Answer.WITH_CONTROLLER));
        }
        updateStanding();
        if (!stopped) {
            Shard.Timer _ = control.schedule(this::runRound, ROUND_NANOS);
        }
    }

    /** A peer that has not answered within a round counts as unreachable. */
    private void ask(List<Integer> peers) {
        List<Integer> kept = new ArrayList<>(peers);
        kept.removeAll(pending);
        sender.closeAllBut(kept);
        for (int peer : peers) {
            pending.add(peer);
            sender.send(peer, question(), response -> onAnswer(peer, response));
        }
    }

    private ProbeBrokerRequest question() {
        ClusterImage image = view.current();
        if (question == null || question.metadataOffset() != image.offset()) {
            question = new ProbeBrokerRequest(
                    brokerId, MetadataHistory.of(image), image.offset(), RoleDigest.of(image, brokerId));
        }
        return question;
    }

    private void onAnswer(int peer, @Nullable ProbeBrokerResponse response) {
        pending.remove(peer);
        answers.put(
                peer,
                response == null
                        ? Answer.NONE
                        : response.hasController() ? Answer.WITH_CONTROLLER : Answer.WITHOUT_CONTROLLER);
        if (response != null
                && response.changedAtOffset() > view.current().offset()
                && round > 0
                && standing != BrokerStanding.OUTDATED) {
            LOG.warn(
                    "Closing client connections: this broker has no controller, and broker {} reports that its roles have changed by metadata offset {}. Check the network to the controllers.",
                    peer,
                    response.changedAtOffset());
            missedOffset = response.changedAtOffset();
            standing = BrokerStanding.OUTDATED;
            onOutdated.run();
        }
    }

    private void updateStanding() {
        if (view.current().offset() < missedOffset) {
            return;
        }
        if (standing == BrokerStanding.OUTDATED) {
            LOG.info("Serving clients again: this broker has the metadata that it had missed.");
        }
        standing = isCutOff() ? BrokerStanding.CUT_OFF : BrokerStanding.SERVING;
    }

    /** Whether no peer has a controller, and either half of the peers or all of one rack do not answer. */
    private boolean isCutOff() {
        if (answers.containsValue(Answer.WITH_CONTROLLER) || !answers.containsValue(Answer.NONE)) {
            return false;
        }
        Map<String, Boolean> silentByRack = new TreeMap<>();
        answers.forEach((id, answer) -> {
            @Nullable BrokerImage peer = view.current().brokers().get(id);
            silentByRack.merge(peer == null ? "" : peer.rack(), answer == Answer.NONE, Boolean::logicalAnd);
        });
        return silentByRack.containsValue(true)
                || 2 * answers.values().stream().filter(Answer.NONE::equals).count() >= answers.size();
    }
}
