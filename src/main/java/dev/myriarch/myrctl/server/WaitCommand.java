package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Holds a pipeline until the server is where it should be. */
@Command(
        name = "wait",
        description = {
            "Waits until a revision is applied or a rollout reaches a status.",
            "myrctl wait gitops --for=REVISION, then myrctl wait rollout FLEET --revision=REVISION"
                    + " --for=completed,waiting_approval",
            "Exit codes: 0 condition met, 1 it can no longer be met, 2 usage or other"
                    + " error, 3 timed out, 4 not signed in or not permitted, 5 no answer."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class WaitCommand implements Callable<Integer> {
    private final CliContext cli;

    @Parameters(index = "0", paramLabel = "WHAT", description = "gitops or rollout.")
    private String what = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ROLLOUT",
            description = "Rollout ID, or a fleet name for its latest rollout.")
    private @Nullable String name;

    @Option(
            names = "--for",
            required = true,
            paramLabel = "STATE",
            description =
                    "For gitops: the revision. For a rollout: one or more statuses,"
                            + " separated by commas.")
    private String wanted = "";

    @Option(
            names = "--revision",
            paramLabel = "REVISION",
            description = "Waits for this revision's rollout, even if it doesn't exist yet.")
    private @Nullable String revision;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait (default: 10m).")
    private String timeout = "10m";

    @Mixin private final ServerOptions options = new ServerOptions();

    /** The status line of the rollout at the last request; null until there is a rollout. */
    private @Nullable String lastSeen;

    public WaitCommand(CliContext cli) {
        this.cli = cli;
    }

    /** What is said at the end, and whether it is good news. */
    private record End(boolean reached, String text) {}

    @Override
    public Integer call() {
        try (RestClient server = options.connect(cli)) {
            RolloutWatch watch = new RolloutWatch(RolloutCommand.duration(timeout));
            End end =
                    switch (what) {
                        case "gitops" ->
                                watch.until(
                                        "revision %s is not applied".formatted(wanted),
                                        () -> gitops(server));
                        case "rollout" -> watch.until(this::notReached, () -> rollout(server));
                        default ->
                                throw CommandException.trouble(
                                        "wait for gitops or rollout, not for \"%s\""
                                                .formatted(what));
                    };
            cli.out().println(OutputText.plain(end.text()));
            return end.reached() ? 0 : CommandException.NEGATIVE;
        }
    }

    private Optional<End> gitops(RestClient server) {
        Value status = server.get(Operation.GET_GIT_OPS_STATUS, Map.of(), List.of());
        if (ResponseFields.text(status, "appliedCommit.sha").startsWith(wanted)) {
            return Optional.of(new End(true, "revision %s is applied".formatted(wanted)));
        }
        boolean isRefused =
                ResponseFields.text(status, "latestCommit.sha").startsWith(wanted)
                        && ResponseFields.text(status, "state").equals("error");
        return isRefused
                ? Optional.of(
                        new End(
                                false,
                                "revision %s is not applied: %s"
                                        .formatted(wanted, ResponseFields.text(status, "message"))))
                : Optional.empty();
    }

    private String notReached() {
        return lastSeen == null && revision != null
                ? "%s has no rollout of revision %s".formatted(name, revision)
                : "the rollout is not " + wanted + (lastSeen == null ? "" : "; " + lastSeen);
    }

    private Optional<End> rollout(RestClient server) {
        if (name == null) {
            throw CommandException.trouble(
                    "give a rollout ID, or a fleet name for its latest rollout");
        }
        Optional<Value> found =
                revision == null
                        ? Optional.of(RolloutWatch.find(server, name))
                        : RolloutWatch.newestOfConfigurations(server, name)
                                .filter(each ->
                                        ResponseFields.text(each, "toRef").startsWith(revision));
        return found.flatMap(rollout -> {
            String status = ResponseFields.text(rollout, "status");
            String line = RolloutWatch.line(rollout);
            lastSeen = line;
            boolean reached = List.of(wanted.split(",")).contains(status);
            return reached || RolloutWatch.OVER.contains(status)
                    ? Optional.of(new End(reached, line))
                    : Optional.empty();
        });
    }
}
