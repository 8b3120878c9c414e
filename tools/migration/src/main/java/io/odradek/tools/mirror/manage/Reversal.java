package io.odradek.tools.mirror.manage;

import com.google.re2j.Pattern;
import io.odradek.common.text.RegexList;
import io.odradek.common.text.TerminalText;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsRequest.MirrorConfig;
import io.odradek.wire.message.AlterMirrorsResponse.TopicResult;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedMirror;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTopic;
import io.odradek.wire.message.DescribeMirrorsResponse.FencedTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a mirror's source copy the topics back, with a mirror of the same name. Each step can be repeated.
 *
 * @param forward the mirror before the command has changed anything
 */
record Reversal(MirrorsClient source, DescribedMirror forward, Pattern pattern, MirrorText out, MirrorText err) {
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

    /** Otherwise the owner would become the copy, and give up what it has written since. */
    void refuseIfFenced(List<FencedTopic> fenced) {
        Set<String> names = chosen(forward).map(DescribedTopic::name).collect(Collectors.toSet());
        fenced.stream()
                .filter(topic -> names.contains(topic.name()))
                .findFirst()
                .ifPresent(topic -> {
                    throw new CommandException(
                            "Topic %s has since moved to cluster %s. Run --reverse there, to make this cluster its standby."
                                    .formatted(topic.name(), TerminalText.printable(topic.owner())));
                });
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
        source.requireOptions();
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
     * @param topics null for the stopped topics, and for those that are created later and match the mirror's former patterns
     */
    boolean start(DescribedMirror stopped, @Nullable String topics, boolean force) {
        AlterMirrorsRequest.Builder request = AlterMirrorsRequest.builder()
                .mirror(forward.name())
                .action(MirrorAction.START.name())
                .force(force);
        Map<String, TopicResult> results = new TreeMap<>();
        Consumer<String> start = regex ->
                source.alter(request.topics(regex).build()).forEach(result -> results.put(result.name(), result));
        if (topics != null) {
            start.accept(topics);
        } else {
            List<String> names = chosen(stopped).map(DescribedTopic::name).toList();
            // This cluster may have topics of its own that match.
            request.only(names);
            stopped.endedPatterns().forEach(start);
            RegexList.ofTopicNames(names.stream()
                            .filter(name -> !results.containsKey(name))
                            .toList())
                    .forEach(start);
        }
        return out.results("The source now mirrors", List.copyOf(results.values()), err)
                        .size()
                == results.size();
    }
}
