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
 * Simulates thousands of group members, each with its own connection. Every group has as many members as the topic has
 * partitions. Confined to the benchmark's thread.
 */
public final class GroupMemberFleet implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final List<ConnectedMember> members = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

    private record ConnectedMember(Socket socket, MinimalGroupMember member) {}

    /** Connects the members without joining their groups. */
    public GroupMemberFleet(ProcessCluster cluster, GroupType protocol, String topic, int groups, int membersEach)
            throws IOException {
        try (var bootstrap = new RawConnection(cluster.node(1).config().kafkaPort())) {
            for (int i = 0; i < groups; i++) {
                String group = protocol + "-" + topic + "-" + i;
                var coordinator = Await.value(
                        "the group coordinator is found",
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
                    members.add(
                            new ConnectedMember(socket, new MinimalGroupMember(connection, protocol, group, topic)));
                }
            }
        }
    }

    /** Joins all members at once, and returns when each has one partition. */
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
                throw new AssertionError("A group member failed", failure.get());
            }
            return members.stream().allMatch(seat -> seat.member.owned() == 1);
        });
    }

    /** Closes the connections without leaving the groups. */
    @Override
    public void close() throws IOException {
        threads.forEach(Thread::interrupt);
        for (ConnectedMember connected : members) {
            connected.socket.close();
        }
    }
}
