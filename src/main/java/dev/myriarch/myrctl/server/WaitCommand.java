package dev.myriarch.myrctl.server;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.NextStepText;
import dev.myriarch.platform.gen.view.GitOpsSyncStatusView;
import dev.myriarch.platform.gen.view.RolloutView;
import java.util.HashSet;
import java.util.List;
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
            return await(
                    server,
                    timeout,
                    () -> "",
                    () -> "revision %s is not applied".formatted(revision),
                    () -> applied(server, revision));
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
        try (RestClient server = options.connect(cli)) {
            Poll poll = new Poll(server, List.of(statuses.split(",")));
            return await(
                    server,
                    timeout,
                    () -> poll.fleetName,
                    () -> poll.unmet,
                    () ->
                            revision == null
                                    ? poll.ofRollout(rollout)
                                    : poll.ofRevision(rollout, revision));
        }
    }

    /** Asks once per call, and prints each verdict and reason once. */
    private final class Poll {
        private final RestClient server;
        private final List<String> awaited;
        private final VerdictTracker verdicts = new VerdictTracker();
        private final Set<String> reasons = new HashSet<>();
        private String unmet;
        private String fleetName = "";

        Poll(RestClient server, List<String> awaited) {
            this.server = server;
            this.awaited = awaited;
            this.unmet = "the rollout is not " + String.join(",", awaited);
        }

        Optional<End> ofRollout(String name) {
            RolloutView found = RolloutResolver.find(server, name);
            fleetName = found.fleetName();
            End end = new End(awaited.contains(found.status()), show(found));
            return end.reached() || RolloutWatch.OVER.contains(found.status())
                    ? Optional.of(end)
                    : Optional.empty();
        }

        /** Scripts read the rollout's status from the last line, so a reason comes before it. */
        Optional<End> ofRevision(String fleet, String revision) {
            fleetName = fleet;
            AwaitedRevision commit = new AwaitedRevision(server, revision);
            AwaitedDelivery delivery = commit.delivery(fleet, awaited);
            Optional<String> line =
                    delivery.rollout().map(each -> show(RolloutResolver.find(server, each.id())));
            if (!delivery.isToldByRollout()) {
                unmet =
                        delivery.isNotApplied()
                                ? commit.rejection().orElseGet(delivery::fullReason)
                                : delivery.fullReason();
                boolean isLastLine = delivery.isOver() && line.isEmpty();
                if (!isLastLine
                        && !delivery.isAboutToBePlanned()
                        && reasons.add(delivery.reason())) {
                    cli.out().println(plain(unmet));
                    cli.out().flush();
                }
            }
            // The verdict of a rollout has its next step already.
            List<String> next = NextStepText.unlessWaiting(delivery.lookup().reason().next());
            if (line.isEmpty() && reasons.add(String.join("\n", next))) {
                next.forEach(cli.err()::println);
                cli.err().flush();
            }
            return delivery.isOver()
                    ? Optional.of(new End(delivery.isReached(), line.orElse(unmet)))
                    : Optional.empty();
        }

        private String show(RolloutView rollout) {
            String line = VerdictTracker.line(rollout);
            cli.out().print(verdicts.news(rollout));
            cli.out().flush();
            unmet = "the rollout is not %s; %s".formatted(String.join(",", awaited), line);
            return line;
        }
    }

    private static Optional<End> applied(RestClient server, String wanted) {
        GitOpsSyncStatusView status = server.get(GitOpsSyncStatusView.GET_GIT_OPS_STATUS);
        AwaitedRevision awaited = new AwaitedRevision(server, wanted);
        if (awaited.isIn(status.appliedCommit().sha())) {
            return Optional.of(new End(true, "revision %s is applied".formatted(wanted)));
        }
        return awaited.rejection(status).map(text -> new End(false, text));
    }

    /** Prints the warnings of the status while it waits, and once more before the result. */
    private int await(
            RestClient server,
            String timeout,
            Supplier<String> fleet,
            Supplier<String> unmet,
            Supplier<Optional<End>> poll) {
        WarningPrinter warnings = new WarningPrinter(cli);
        End end =
                new RolloutWatch(RolloutCommand.duration(timeout))
                        .until(
                                () -> {
                                    warnings.query(server, fleet.get());
                                    return unmet.get();
                                },
                                () -> {
                                    Optional<End> result = poll.get();
                                    if (result.isEmpty()) {
                                        warnings.poll(server, fleet.get());
                                    }
                                    return result;
                                });
        warnings.query(server, fleet.get());
        cli.out().println(plain(end.text()));
        return end.reached() ? 0 : CommandException.NEGATIVE;
    }
}
