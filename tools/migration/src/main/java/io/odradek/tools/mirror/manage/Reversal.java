package io.odradek.tools.mirror.manage;

import com.google.re2j.Pattern;
import io.odradek.common.text.TerminalText;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsRequest.MirrorConfig;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedMirror;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a mirror's source copy the topics back, with a mirror of the same name. Each step can be repeated.
 *
 * @param forward the mirror before the command has changed anything
 */
record Reversal(MirrorsClient source, DescribedMirror forward, Pattern pattern, MirrorText out, MirrorText err) {
    /** Keeps a list of names within what a broker compiles. */
    private static final int NAMES_PER_PATTERN = 50;

    /** These say how to reach a cluster, so they do not hold in the other direction. */
    private static final Pattern CONNECTION = Pattern.compile("bootstrap[.]servers|(security|ssl|sasl)[.].*");

    /** These depend on the cluster that runs the mirror. */
    private static final Set<String> LOCAL = Set.of("replication.factor", "remote.storage.topics");

    private Stream<DescribedTopic> chosen(DescribedMirror mirror) {
        return mirror.topics().stream().filter(topic -> pattern.matches(topic.name()));
    }

    boolean hasRunningTopics() {
        return !chosen(forward).allMatch(MirrorText::isStopped);
    }

    /**
     * Creates the source's mirror, still without topics.
     *
     * @param servers where the source finds this cluster, unless {@code given} says otherwise
     */
    void prepare(String clusterId, String servers, List<MirrorConfig> given) {
        if (chosen(forward).findAny().isEmpty()) {
            throw new CommandException("Mirror %s has no topic that matches.".formatted(forward.name()));
        }
        String found = source.clusterId();
        if (!found.equals(forward.sourceClusterId())) {
            throw new CommandException("The source's address leads to cluster %s instead of %s: give --source-server."
                    .formatted(TerminalText.printable(found), forward.sourceClusterId()));
        }
        Optional<DescribedMirror> existing = source.describe("", false).stream()
                .filter(mirror -> mirror.name().equals(forward.name()))
                .findFirst();
        if (existing.filter(mirror -> !List.of("", clusterId).contains(mirror.sourceClusterId()))
                .isPresent()) {
            throw new CommandException(
                    "The source has a mirror %s of a third cluster. Create one of another name there, and use --start."
                            .formatted(forward.name()));
        }
        if (existing.isEmpty()) {
            alter(MirrorAction.CREATE, configs(servers, given));
            out.line("Created mirror %s at the source.".formatted(forward.name()));
        } else if (!given.isEmpty()) {
            alter(MirrorAction.ALTER, given);
        }
    }

    private void alter(MirrorAction action, List<MirrorConfig> configs) {
        var _ = source.alter(new AlterMirrorsRequest(forward.name(), action.name(), "", false, configs));
    }

    /** The command's own login is an administrator's, and is never stored. */
    private List<MirrorConfig> configs(String servers, List<MirrorConfig> given) {
        if (given.isEmpty()
                && forward.configs().stream().anyMatch(config -> config.name().matches("(ssl|sasl)[.].*"))) {
            throw new CommandException(
                    "--reverse needs --mirror-config, with the settings by which the source logs in to this cluster.");
        }
        Map<String, MirrorConfig> configs = new TreeMap<>();
        forward.configs().stream()
                .filter(config ->
                        config.value() != null && !CONNECTION.matches(config.name()) && !LOCAL.contains(config.name()))
                .forEach(config -> configs.put(config.name(), new MirrorConfig(config.name(), config.value())));
        configs.put("bootstrap.servers", new MirrorConfig("bootstrap.servers", servers));
        given.forEach(config -> configs.put(config.name(), config));
        return List.copyOf(configs.values());
    }

    /**
     * Returns whether every topic was started.
     *
     * @param topics null to name each stopped topic, because this cluster may have others
     */
    boolean start(DescribedMirror stopped, @Nullable String topics, boolean force) {
        List<String> patterns = topics != null
                ? List.of(topics)
                : chosen(stopped)
                        .map(topic -> topic.name().replace(".", "[.]"))
                        .gather(Gatherers.windowFixed(NAMES_PER_PATTERN))
                        .map(names -> String.join("|", names))
                        .toList();
        boolean all = true;
        for (String regex : patterns) {
            var results = source.alter(
                    new AlterMirrorsRequest(forward.name(), MirrorAction.START.name(), regex, force, List.of()));
            all &= out.results("The source now mirrors", results, err).size() == results.size();
        }
        return all;
    }
}
