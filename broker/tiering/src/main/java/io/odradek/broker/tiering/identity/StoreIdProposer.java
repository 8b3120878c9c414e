package io.odradek.broker.tiering.identity;

import io.odradek.broker.remote.TierServices;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.tiering.StoreCalls;
import io.odradek.broker.tiering.Wakeup;
import io.odradek.broker.tiering.identity.StoreVerifier.StoreMarker;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.FeatureLevels;
import io.odradek.wire.control.tiering.ProposeStoreId;
import io.odradek.wire.control.tiering.TieringOperation;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Gives a cluster its store id: writes a marker with a random id, and proposes that id to the controller. The first
 * proposal wins, and the other brokers delete their markers. Confined to the control event loop.
 */
public final class StoreIdProposer {

    /** A broker waits this long for each broker with a lower id, so that as a rule only one marker is written. */
    private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int TURNS_MAX = 3;

    private final TierServices services;
    private final Wakeup wakeup;

    /** The id of the marker that this process may have written; empty if there is none, or it has become the cluster's. */
    private String candidate = "";

    private boolean hasTurn;
    private boolean waiting;
    private boolean busy;
    private int failures;
    private boolean closed;

    public StoreIdProposer(TierServices services) {
        this.services = services;
        this.wakeup = new Wakeup(services.control(), () -> {
            waiting = false;
            check();
        });
    }

    /** Call after each metadata change. */
    public void check() {
        ClusterImage image = services.view().current();
        if (closed || busy || waiting) {
            return;
        }
        if (!FeatureLevels.hasTieredStorage(image) || !image.tiering().storeId().isEmpty()) {
            hasTurn = false;
            discardCandidate(image);
        } else if (services.isRegisteredIn(image) && !services.settings().readOnly()) {
            if (hasTurn) {
                writeMarker(image);
            } else {
                hasTurn = true;
                pause(Math.min(brokersAhead(image), TURNS_MAX) * TURN_NANOS);
            }
        }
    }

    private long brokersAhead(ClusterImage image) {
        return image.brokers().values().stream()
                .filter(broker -> !broker.fenced() && broker.id() < services.brokerId())
                .count();
    }

    private void writeMarker(ClusterImage image) {
        if (candidate.isEmpty()) {
            candidate = HexFormat.of().toHexDigits(services.random().nextLong());
        }
        busy = true;
        StoreCalls.await(
                services.store().put(markerKey(image), List.of(StoreMarker.encode(image.clusterId(), candidate))),
                services.control(),
                _ -> propose(image.offset()),
                this::onWriteFailed);
    }

    private void onWriteFailed(ObjectStoreException failure) {
        if (!closed && services.view().current().tiering().storeId().isEmpty()) {
            services.problems()
                    .report(
                            failure.kind() == ObjectStoreException.Kind.MISCONFIGURED
                                    ? TieringProblem.Kind.STORE_MISCONFIGURED
                                    : TieringProblem.Kind.STORE_UNAVAILABLE,
                            StoreCalls.describe(failure));
        }
        backOff();
    }

    /** The outcome is taken from the metadata. If that has no store id after the backoff, the proposal is repeated. */
    private void propose(long metadataOffset) {
        var proposal = ProposeStoreId.newBuilder().setStoreId(candidate).setMetadataOffset(metadataOffset);
        var _ = services.commits()
                .submit(
                        TieringOperation.newBuilder()
                                .setProposeStoreId(proposal)
                                .build(),
                        services.control(),
                        _ -> backOff());
    }

    private void discardCandidate(ClusterImage image) {
        if (candidate.isEmpty() || candidate.equals(image.tiering().storeId())) {
            candidate = "";
            failures = 0;
            return;
        }
        // The id is never proposed again, because a deletion that seems to fail may take effect later.
        List<String> key = List.of(markerKey(image));
        candidate = "";
        if (image.tiering().storeId().isEmpty()) {
            services.problems().resolve(TieringProblem.Kind.STORE_MISCONFIGURED);
            services.problems().resolve(TieringProblem.Kind.STORE_UNAVAILABLE);
        }
        delete(key, 0);
        // A PUT that timed out may still arrive.
        deleteLater(key, 0, TimeUnit.MILLISECONDS.toNanos(services.settings().deleteGraceMs()));
    }

    private void delete(List<String> key, int failed) {
        if (!closed) {
            StoreCalls.await(services.store().delete(key), services.control(), _ -> {}, failure -> {
                if (failure.kind() != ObjectStoreException.Kind.MISCONFIGURED) {
                    deleteLater(key, failed + 1, services.retryDelayNanos(failed + 1));
                }
            });
        }
    }

    private void deleteLater(List<String> key, int failed, long delayNanos) {
        new Wakeup(services.control(), () -> delete(key, failed)).within(delayNanos);
    }

    private String markerKey(ClusterImage image) {
        return BucketLayout.of(image.clusterId(), candidate).marker();
    }

    private void backOff() {
        busy = false;
        pause(services.retryDelayNanos(++failures));
    }

    private void pause(long nanos) {
        waiting = true;
        wakeup.within(nanos);
    }

    public void close() {
        closed = true;
        wakeup.cancel();
    }
}
