package io.odradek.http.proxy.consume.group;

import io.odradek.common.http.ClientIdentity;
import io.odradek.common.http.Operation;
import io.odradek.common.http.Permission;
import io.odradek.common.http.ResourceType;
import io.odradek.http.proxy.fetch.Deadline;
import io.odradek.http.server.HttpError;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The life cycle of a consumer instance. Requests and the instance's own thread take turns at its session. Thread-safe, by
 * a fair lock, which a waiting poll releases every 50 ms.
 */
final class ConsumerInstance {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerInstance.class);
    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration ACCESS_CHECK_INTERVAL = Duration.ofSeconds(3);
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_REQUESTS = 16;

    /** Instances of different principals never collide, and so reveal nothing about each other. */
    record Key(String principal, String group, String name) {}

    /** What the creator may still do, checked while there is no request. */
    record Owner(ClientIdentity identity, Predicate<Permission> allowed) {}

    /** Exclusive use of the session. */
    final class Turn implements AutoCloseable {
        ConsumerSession session() {
            return session;
        }

        boolean isContended() {
            return lock.hasQueuedThreads();
        }

        @Override
        public void close() {
            idleAt = Deadline.after(idleTimeout);
            lock.unlock();
        }
    }

    private final Key key;
    private final InstanceOptions options;
    private final ConsumerSession session;
    private final Duration idleTimeout;
    private final Runnable onClosed;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final CountDownLatch stopRequested = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Two, so that a client that hung up can poll again before that is noticed. */
    private final Semaphore polls = new Semaphore(2);

    private volatile Owner owner;
    private volatile Deadline idleAt;

    ConsumerInstance(
            Key key,
            InstanceOptions options,
            ConsumerSession session,
            Owner owner,
            Duration idleTimeout,
            Runnable onClosed) {
        this.key = key;
        this.options = options;
        this.session = session;
        this.owner = owner;
        this.idleTimeout = idleTimeout;
        this.onClosed = onClosed;
        idleAt = Deadline.after(idleTimeout);
    }

    Key key() {
        return key;
    }

    InstanceOptions options() {
        return options;
    }

    Semaphore polls() {
        return polls;
    }

    /** ACLs may depend on the client's address, so the latest request's apply. */
    void checkWith(Predicate<Permission> allowed) {
        owner = new Owner(owner.identity(), allowed);
    }

    Turn takeTurn() throws InterruptedException {
        if (lock.getQueueLength() >= MAX_REQUESTS || !lock.tryLock(LOCK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new HttpError(ConsumerErrors.ILLEGAL_STATE, "The consumer instance is busy with other requests.");
        }
        if (stopRequested.getCount() == 0) {
            lock.unlock();
            throw new HttpError(ConsumerErrors.INSTANCE_NOT_FOUND, "The consumer instance has been closed.");
        }
        return new Turn();
    }

    /** The instance's thread then commits, if it does so automatically, and leaves the group. */
    void requestStop() {
        stopRequested.countDown();
    }

    boolean isStopRequested() {
        return stopRequested.getCount() == 0;
    }

    boolean awaitClosed(Duration timeout) throws InterruptedException {
        return closed.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** The body of the instance's thread. */
    void run() {
        try {
            Deadline checkAt = Deadline.after(ACCESS_CHECK_INTERVAL);
            while (!stopRequested.await(TICK.toMillis(), TimeUnit.MILLISECONDS)) {
                if (checkAt.hasPassed()) {
                    checkOwner();
                    checkAt = Deadline.after(ACCESS_CHECK_INTERVAL);
                }
                tick();
            }
        } catch (InterruptedException | RuntimeException e) {
            LOG.error("Closing a consumer instance of the REST proxy after an unexpected failure", e);
        } finally {
            close();
        }
    }

    private void checkOwner() {
        Owner current = owner;
        if (!current.identity().isValid()
                || !current.allowed().test(new Permission(Operation.READ, ResourceType.GROUP, key.group()))) {
            requestStop();
        }
    }

    private void tick() throws InterruptedException {
        if (!lock.tryLock(0, TimeUnit.MILLISECONDS)) {
            return;
        }
        try {
            if (idleAt.hasPassed()) {
                requestStop();
            } else {
                session.pollInBackground();
            }
        } catch (KafkaException e) {
            LOG.debug("Failed to poll for an idle consumer instance; its next request reports the cause", e);
        } finally {
            lock.unlock();
        }
    }

    private void close() {
        requestStop();
        lock.lock();
        try {
            session.member().close();
        } finally {
            lock.unlock();
            onClosed.run();
            closed.countDown();
        }
    }
}
