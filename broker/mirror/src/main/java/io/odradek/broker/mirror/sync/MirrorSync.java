package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.cluster.OwnCluster;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.host.MirrorSettings;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.control.mirror.Claim;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.StopOptions;
import io.odradek.wire.control.mirror.TopicRef;
import io.odradek.wire.control.mirror.TopicRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The loops of one mirror, on the broker that is responsible for it. Confined to {@link MirrorHost#loop}. */
public final class MirrorSync {
    private final SyncContext context;
    private final List<SyncLoop> loops = new ArrayList<>();
    private Map<TopicRef, Stage> stages = Map.of();

    /** What the loops react to at once. */
    private record Stage(MirrorPhase phase, Claim claim, StopOptions options, boolean awaitsReplacement) {
        static Stage of(MirrorTopic topic, ClusterImage image) {
            return new Stage(
                    topic.phase(),
                    topic.record().getClaim(),
                    topic.record().getStop(),
                    new TopicOwners(image).awaitsReplacement(topic));
        }
    }

    public MirrorSync(MirrorHost host, OwnCluster cluster, MirrorSettings settings) {
        this.context = new SyncContext(host, new SourceClient(host, settings, host.loop()), cluster);
        SyncLoop topics = add("copy topics and their configs", new TopicSync(context)::round);
        var _ = add("copy ACLs", new AclSync(context)::round);
        var _ = add("copy users and quotas", new AccessSync(context)::round);
        var offsets = new OffsetSync(context);
        SyncLoop offsetLoop = add("copy group offsets", offsets::round);
        var _ = add("copy the offsets of share groups", new ShareOffsetSync(context)::round);
        var _ = add("take a cut", new CutSync(context, topics::wake, offsetLoop::wake)::round);
        var watch = new SourceWatch(context);
        var _ = add("read the source's epochs", watch::followEpochs);
        var _ = add("look for late writes", watch::findLateWrites);
        var _ = add("fence or release the source", new ClaimSync(context)::round);
        var switches = new SwitchSync(context, offsets, topics::wake);
        var _ = add("prepare the planned switch", switches::drain);
        var _ = add("store the final group offsets", switches::storeFinalOffsets);
    }

    /** The broker that runs the loops of a mirror; -1 if all are fenced. */
    public static int ownerOf(ClusterImage image, String mirror) {
        List<Integer> brokers = MirrorHost.liveBrokers(image);
        return brokers.isEmpty() ? -1 : brokers.get(Math.floorMod(mirror.hashCode(), brokers.size()));
    }

    private SyncLoop add(String purpose, Supplier<CompletableFuture<SyncLoop.Round>> work) {
        loops.add(new SyncLoop(context.host().loop(), context.settings().name(), purpose, () -> {
            var _ = context.source().reconfigure(context.host().image());
            return work.get();
        }));
        return loops.getLast();
    }

    /** Wakes the loops, unless only checkpoints and partitions have changed. */
    public void apply(ClusterImage image) {
        Map<TopicRef, Stage> current = image
                .mirrors()
                .topicsOf(context.settings().name())
                .stream()
                .collect(Collectors.toMap(MirrorTopic::ref, topic -> Stage.of(topic, image)));
        List<TopicRule> rules = context.settings().record().getRulesList();
        boolean reconfigured = context.source().reconfigure(image);
        if (reconfigured
                || stages.isEmpty()
                || !current.equals(stages)
                || !rules.equals(context.settings().record().getRulesList())) {
            stages = current;
            loops.forEach(SyncLoop::wake);
        }
    }

    public List<String> problems() {
        return loops.stream()
                .map(SyncLoop::problem)
                .filter(problem -> !problem.isEmpty())
                .toList();
    }

    public void close() {
        loops.forEach(SyncLoop::close);
        context.source().close();
    }
}
