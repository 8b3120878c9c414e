package io.odradek.tools.mirror;

import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.mirror.compare.FindingKind;
import io.odradek.tools.mirror.compare.MirrorFinding;
import io.odradek.tools.mirror.read.ComparisonScope;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code kafka-switch-mirror.sh}: prepares a mirror for the clients that switch to it, or for mirroring in the reverse
 * direction.
 */
@Command(
        name = "kafka-switch-mirror.sh",
        sortOptions = false,
        description = "Prepares a mirror for stopped clients: sets each group's offsets to exactly its next"
                + " record, and copies all topic configs and ACLs.",
        footer = "Exit status: 0 done, or possible; 2 refused, and nothing changed; 1 an error.")
public final class SwitchMirrorCommand extends Tool {
    private static final int REFUSED = 2;

    @Mixin
    private MirrorClusterOptions clusters = new MirrorClusterOptions();

    @Option(names = "--execute", description = "Change the target. Without it, only print what would be done.")
    private boolean execute;

    @Option(
            names = "--rewind",
            description = "Reset groups that are already further ahead on the target, for example after a rehearsal.")
    private boolean rewind;

    @Option(
            names = "--resume-mirror",
            paramLabel = "<source->target>",
            description = "Instead, make this MirrorMaker flow start after the records that the target already"
                    + " has. Used for a rollback.")
    private @Nullable String flow;

    public static void main(String[] args) {
        Launcher.runAndExit(new SwitchMirrorCommand(), args);
    }

    @Override
    public Integer call() throws Exception {
        ComparisonScope scope = clusters.scope(ComparisonScope.Depth.ENDS);
        MirrorFlow resumed = flow == null
                ? null
                : MirrorFlow.parse(flow)
                        .orElseThrow(() ->
                                usage("--resume-mirror takes two MirrorMaker cluster aliases, in quotes: 'new->old'"));
        require(
                resumed == null || !(rewind || isGiven("group")),
                "--resume-mirror changes no group: omit --group and --rewind");
        return clusters.run(
                getClass(),
                arguments(),
                (source, target) -> apply(
                        resumed == null
                                ? new ClientCutover(source, target, scope, rewind)
                                : new MirrorResumption(source, target, scope, resumed)));
    }

    private int apply(SwitchOperation operation) {
        List<MirrorFinding> blockers = operation.blockers();
        if (!blockers.isEmpty()) {
            VerificationReport.section(err(), "Nothing was changed, because of", blockers);
            blockers.stream()
                    .map(MirrorFinding::kind)
                    .distinct()
                    .filter(kind -> kind.category() == FindingKind.Category.ALLOWABLE)
                    .forEach(kind -> err().printf("--allow %s accepts differences of that kind.%n", kind));
            return REFUSED;
        }
        operation.describe(out());
        if (execute) {
            operation.execute();
        }
        out().printf("%n%s%n", execute ? "Done." : "Nothing was changed; add --execute to apply this.");
        return 0;
    }
}
