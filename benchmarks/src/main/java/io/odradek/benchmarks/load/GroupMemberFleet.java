package io.odradek.benchmarks.load;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.jspecify.annotations.Nullable;

/**
 * Members of groups by the thousand, each with a connection of its own. Every group has as many members as the topic has
 * partitions. Confined to the benchmark's thread.
 */
public final class GroupMemberFleet implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final List<ConnectedMember> members = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

    private record ConnectedMember(Socket socket, MinimalGroupMember member) {}

    /** Connects them; none joins yet. */
    public GroupMemberFleet(ProcessCluster cluster, GroupType protocol, String topic, int groups, int membersEach)
            throws IOException {
        try (var bootstrap = new RawConnection(cluster.node(1).config().kafkaPort())) {
            for (int i = 0; i < groups; i++) {
                String group = protocol + "-" + topic + "-" + i;
                var coordinator = Await.value(
                        "a coordinator",
                        TIMEOUT,
                        () -> Optional.of(bootstrap.call(
                                        (short) 3,
                                        new FindCoordinatorRequestData().setKey(group),
                                        new FindCoordinatorResponseData()))
                                .filter(found -> found.errorCode() == 0));
                for (int member = 0; member < membersEach; member++) {
                    var socket = new Socket(coordinator.host(), coordinator.port());
                    var connection = new RawConnection(socket);
                    socket.setSoTimeout((int) TIMEOUT.toMillis());
                    members.add(new ConnectedMember(socket, new MinimalGroupMember(connection, protocol, group, topic)));
                }
            }
        }
    }

    /** All at once; returns when each has one partition. */
    public void join() {
        members.forEach(seat -> threads.add(Thread.ofVirtual().start(() -> {
            try {
                seat.member.run();
            } catch (IOException | InterruptedException | RuntimeException e) {
                failure.compareAndSet(null, e);
            }
        })));
        Await.until("each member has one partition", TIMEOUT, () -> {
            if (failure.get() != null) {
                throw new AssertionError("a member failed", failure.get());
            }
            return members.stream().allMatch(seat -> seat.member.owned() == 1);
        });
    }

    /** Nobody says goodbye. */
    @Override
    public void close() throws IOException {
        threads.forEach(Thread::interrupt);
        for (ConnectedMember connected : members) {
            connected.socket.close();
        }
    }
}
