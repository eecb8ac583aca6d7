package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.server.AwaitedRevision.Delivery;
import dev.myriarch.myrctl.view.StageText;
import dev.myriarch.platform.gen.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Blocks a pipeline until a revision is applied or a rollout reaches a status. */
@Command(
        name = "wait",
        description = "Waits until a revision is applied or a rollout reaches a status.",
        footer = {
            "",
            "Exit codes: 0 condition met, 1 it can no longer be met, 2 usage or other error, 3 timed out, 4 not signed in or not permitted, 5 no response."
        },
        synopsisSubcommandLabel = "WHAT",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class WaitCommand {
    private final CliContext cli;

    public WaitCommand(CliContext cli) {
        this.cli = cli;
    }

    /** The last line of output, and whether the condition was met. */
    private record End(boolean reached, String text) {}

    @Command(name = "gitops", description = "Waits until a revision is applied.")
    int gitops(
            @Option(
                            names = "--for",
                            required = true,
                            paramLabel = "REVISION",
                            description = "The commit hash, or its prefix.")
                    String revision,
            @Option(
                            names = "--timeout",
                            paramLabel = "DURATION",
                            defaultValue = "10m",
                            description = "How long to wait (default: 10m).")
                    String timeout,
            @Mixin ServerOptions options) {
        try (RestClient server = options.connect(cli)) {
            return report(
                    new RolloutWatch(RolloutCommand.duration(timeout))
                            .until(
                                    "revision %s is not applied".formatted(revision),
                                    () -> applied(server, revision)));
        }
    }

    @Command(name = "rollout", description = "Waits until a rollout reaches a status.")
    int rollout(
            @Parameters(paramLabel = "ROLLOUT", description = RolloutResolver.HELP) String rollout,
            @Option(
                            names = "--for",
                            required = true,
                            paramLabel = "STATUS",
                            description =
                                    "One or more statuses, such as completed,waiting_approval.")
                    String statuses,
            @Option(
                            names = "--revision",
                            paramLabel = "REVISION",
                            description =
                                    "Waits for this revision's rollout, even if it doesn't exist yet.")
                    @Nullable String revision,
            @Option(
                            names = "--timeout",
                            paramLabel = "DURATION",
                            defaultValue = "10m",
                            description = "How long to wait (default: 10m).")
                    String timeout,
            @Mixin ServerOptions options) {
        List<String> awaited = List.of(statuses.split(","));
        String[] unmet = {"the rollout is not " + statuses};
        try (RestClient server = options.connect(cli)) {
            VerdictTracker verdicts = new VerdictTracker();
            Set<String> reasons = new HashSet<>();
            Supplier<Optional<End>> poll =
                    () ->
                            switch (find(server, rollout, revision, awaited)) {
                                case Delivery.Missing(String reason) -> {
                                    unmet[0] = reason;
                                    yield Optional.empty();
                                }
                                case Delivery.NotPromoted(AwaitedPromotion promotion) -> {
                                    unmet[0] =
                                            rollout + ": " + StageText.waiting(promotion.stage());
                                    boolean reached =
                                            promotion.isHeld() && awaited.contains("held");
                                    if (reached || promotion.hasFailed()) {
                                        yield Optional.of(new End(reached, unmet[0]));
                                    }
                                    if (reasons.add(
                                            ResponseFields.text(promotion.stage(), "message"))) {
                                        cli.out().println(OutputText.plain(unmet[0]));
                                        cli.out().flush();
                                    }
                                    yield Optional.empty();
                                }
                                case Delivery.Found(Value found) -> {
                                    String status = ResponseFields.text(found, "status");
                                    String line = VerdictTracker.line(found);
                                    cli.out().print(verdicts.news(found));
                                    cli.out().flush();
                                    unmet[0] =
                                            "the rollout is not %s; %s".formatted(statuses, line);
                                    boolean reached = awaited.contains(status);
                                    yield reached || RolloutWatch.OVER.contains(status)
                                            ? Optional.of(new End(reached, line))
                                            : Optional.empty();
                                }
                            };
            return report(
                    new RolloutWatch(RolloutCommand.duration(timeout)).until(() -> unmet[0], poll));
        }
    }

    private static Delivery find(
            RestClient server, String name, @Nullable String revision, List<String> awaited) {
        return revision == null
                ? new Delivery.Found(RolloutResolver.find(server, name))
                : new AwaitedRevision(server, revision).delivery(name, awaited);
    }

    private static Optional<End> applied(RestClient server, String wanted) {
        Value status = server.get(Operation.GET_GIT_OPS_STATUS, Map.of(), List.of());
        AwaitedRevision awaited = new AwaitedRevision(server, wanted);
        if (awaited.isIn(ResponseFields.text(status, "appliedCommit.sha"))) {
            return Optional.of(new End(true, "revision %s is applied".formatted(wanted)));
        }
        return awaited.rejection(status).map(text -> new End(false, text));
    }

    private int report(End end) {
        cli.out().println(OutputText.plain(end.text()));
        return end.reached() ? 0 : CommandException.NEGATIVE;
    }
}
