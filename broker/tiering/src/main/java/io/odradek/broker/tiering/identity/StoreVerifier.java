package io.odradek.broker.tiering.identity;

import io.odradek.broker.remote.TierServices;
import io.odradek.broker.remote.TieringCommitClient;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.tiering.StoreCalls;
import io.odradek.broker.tiering.Wakeup;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies that this broker's object store has the cluster's marker, and reports the result to the controller. It reads
 * the marker when the store id is known, after a failed request, and periodically. An outage changes no result. Confined
 * to the control event loop.
 */
public final class StoreVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(StoreVerifier.class);

    /** The marker is read again after this many task intervals, to notice a bucket that was emptied while idle. */
    private static final int INTERVALS_BETWEEN_CHECKS = 10;

    private static final long PERIOD_MIN_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final List<TieringProblem.Kind> PROBLEMS = List.of(
            TieringProblem.Kind.STORE_MISCONFIGURED,
            TieringProblem.Kind.STORE_UNAVAILABLE,
            TieringProblem.Kind.STORE_UNVERIFIED);

    private final TierServices services;
    private final Runnable onVerified;
    private final Wakeup wakeup;

    private String storeId = "";

    /** What this process last reported about {@link #storeId}; null if nothing. */
    private @Nullable Boolean reported;

    private TieringCommitClient.@Nullable Call report;
    private boolean reading;
    private int failures;
    private boolean closed;

    /** @param onVerified runs when {@link TierServices#isStoreVerified} has become true */
    public StoreVerifier(TierServices services, Runnable onVerified) {
        this.services = services;
        this.onVerified = onVerified;
        this.wakeup = new Wakeup(services.control(), this::readMarker);
    }

    /** Call after each metadata change. */
    public void check() {
        ClusterImage image = services.view().current();
        if (!storeId.equals(image.tiering().storeId()) && services.isRegisteredIn(image)) {
            storeId = image.tiering().storeId();
            reported = null;
            failures = 0;
            if (storeId.isEmpty()) {
                showOnly(null, "");
            }
            wakeup.now();
        }
    }

    /** Verifies the store again soon, because a request to it has failed. May be called on any thread. */
    public void onRequestFailed() {
        services.control().execute(() -> {
            if (failures == 0 && !reading && !closed) {
                wakeup.within(services.retryDelayNanos(1));
            }
        });
    }

    private void readMarker() {
        if (closed || reading || storeId.isEmpty()) {
            return;
        }
        reading = true;
        String id = storeId;
        String key = BucketLayout.of(services.view().current().clusterId(), id).marker();
        StoreCalls.await(
                services.store().getAll(key, StoreMarker.MAX_BYTES).thenAccept(content -> require(id, key, content)),
                services.control(),
                _ -> onRead(id, key, null),
                failure -> onRead(id, key, failure));
    }

    private void require(String id, String key, ByteBuffer content) {
        if (!StoreMarker.isOf(id, content)) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.CORRUPT,
                    key + " in " + services.store().location()
                            + " does not have the content of this cluster's marker: the object or its"
                            + " download is damaged, or the endpoint is not that of the store.");
        }
    }

    private void onRead(String id, String key, @Nullable ObjectStoreException failure) {
        reading = false;
        if (closed || !id.equals(storeId)) {
            readMarker();
        } else if (failure == null) {
            failures = 0;
            showOnly(null, "");
            report(null);
            long intervalNanos =
                    TimeUnit.MILLISECONDS.toNanos(services.settings().taskIntervalMs());
            wakeup.within(Math.max(PERIOD_MIN_NANOS, (long) ((double) intervalNanos * INTERVALS_BETWEEN_CHECKS)));
        } else if (failure.isDamage() && failures > 0) {
            repair(id, key, failure);
        } else {
            onFailure(key, failure, "");
        }
    }

    /** Only after a second failure, because a download can be damaged. */
    private void repair(String id, String key, ObjectStoreException damage) {
        reading = true;
        StoreCalls.await(
                new MarkerRepair(services).run(),
                services.control(),
                obstacle -> onRepair(id, key, damage, obstacle),
                failure -> onRepair(id, key, damage, Optional.of(StoreCalls.describe(failure))));
    }

    private void onRepair(String id, String key, ObjectStoreException damage, Optional<String> obstacle) {
        reading = false;
        if (closed || !id.equals(storeId)) {
            readMarker();
        } else if (obstacle.isPresent()) {
            onFailure(
                    key,
                    damage,
                    " It is not written again (%s); see docs/operate/tiered-storage.md.".formatted(obstacle.get()));
        } else {
            LOG.warn(
                    "Wrote the cluster's marker again. If a lifecycle rule has removed or archived it, delete that rule, because it also destroys records: {}",
                    damage.getMessage());
            wakeup.within(services.retryDelayNanos(failures++));
        }
    }

    private void onFailure(String key, ObjectStoreException failure, String sequel) {
        wakeup.within(services.retryDelayNanos(++failures));
        String message = StoreCalls.describe(failure);
        switch (failure.kind()) {
            case NOT_FOUND -> {
                String reason = services.store().location() + " lacks the cluster's marker " + key
                        + ". Set remote.log.storage.url to the same bucket and prefix, or shared directory, on all brokers.";
                showOnly(TieringProblem.Kind.STORE_UNVERIFIED, reason + sequel);
                report(reason);
            }
            case MISCONFIGURED -> {
                showOnly(TieringProblem.Kind.STORE_MISCONFIGURED, message);
                report(message);
            }
            case CORRUPT, UNREADABLE -> showOnly(TieringProblem.Kind.STORE_UNVERIFIED, message + sequel);
            case UNAVAILABLE -> showOnly(TieringProblem.Kind.STORE_UNAVAILABLE, message);
        }
    }

    private void showOnly(TieringProblem.@Nullable Kind kind, String message) {
        for (TieringProblem.Kind other : PROBLEMS) {
            if (other == kind) {
                services.problems().report(other, message);
            } else {
                services.problems().resolve(other);
            }
        }
    }

    /** An unchanged result is repeated only if the metadata lacks it. */
    private void report(@Nullable String failure) {
        boolean verified = failure == null;
        boolean changed = reported == null || reported != verified;
        boolean known = services.view().current().tiering().isVerified(services.brokerId()) == verified;
        if (!changed && (known || report != null)) {
            return;
        }
        if (report != null) {
            report.cancel();
        }
        reported = verified;
        report = services.reportStore(storeId, failure, _ -> report = null);
        if (verified) {
            onVerified.run();
        }
    }

    public void close() {
        closed = true;
        wakeup.cancel();
    }

    /** The content of {@code cluster.json}, the object by which brokers recognize their cluster's bucket. */
    static final class StoreMarker {

        static final int MAX_BYTES = 64 << 10;

        private static final int CLUSTER_ID_CHARS_MAX = 1_000;

        private StoreMarker() {}

        static ByteBuffer encode(String clusterId, String storeId) {
            var json = new StringBuilder("{\"clusterId\":\"");
            clusterId.chars().limit(CLUSTER_ID_CHARS_MAX).forEach(c -> {
                if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                    json.append("\\u%04x".formatted(c));
                } else {
                    json.append((char) c);
                }
            });
            return StandardCharsets.UTF_8.encode(json + "\",\"storeId\":\"" + storeId + "\"}\n");
        }

        /** Existence alone is no proof, because a wrong endpoint may answer every request with a page of its own. */
        static boolean isOf(String storeId, ByteBuffer content) {
            return Pattern.compile("\"storeId\"\\s*:\\s*\"" + Pattern.quote(storeId) + "\"")
                    .matcher(StandardCharsets.UTF_8.decode(content))
                    .find();
        }
    }
}
