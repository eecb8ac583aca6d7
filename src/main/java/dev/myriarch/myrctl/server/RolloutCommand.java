package dev.myriarch.myrctl.server;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.output.ShellWords;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.recovery.PlanRequests;
import dev.myriarch.myrctl.recovery.UnmaskedOption;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.myrctl.remote.RolloutPages;
import dev.myriarch.myrctl.view.RolloutVerdict;
import dev.myriarch.platform.gen.view.AnalysisFindingView;
import dev.myriarch.platform.gen.view.RolloutView;
import dev.myriarch.platform.gen.view.SignedStatementView;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Shows, watches and controls rollouts. */
@Command(
        name = "rollout",
        description = "Shows, watches and controls rollouts.",
        footer = {
            "",
            "Exit codes: 0 done, 1 rejected by the server or the watched rollout did not complete, 2 usage or other error, 3 timed out, 4 not signed in or not permitted, 5 no response."
        },
        synopsisSubcommandLabel = "ACTION",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class RolloutCommand {
    private final CliContext cli;

    public RolloutCommand(CliContext cli) {
        this.cli = cli;
    }

    @Command(name = "list", description = "Lists rollouts, latest first.")
    int list(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "FLEET",
                            description = "Only the rollouts of this fleet.")
                    @Nullable String fleet,
            @Mixin ActionOptions options) {
        List<Parameter> query = fleet == null ? List.of() : List.of(new Parameter("fleet", fleet));
        return options.run(
                cli,
                server -> RolloutPages.get(server, query),
                page -> ResourceTable.ROLLOUTS.table(ResourceClient.items(page.raw()), false));
    }

    @Command(
            name = "status",
            aliases = "watch",
            description = "Prints the status of a rollout, and each change until it finishes.")
    int status(
            @Parameters(paramLabel = "ROLLOUT", description = RolloutResolver.HELP) String rollout,
            @Option(
                            names = {"-w", "--watch"},
                            defaultValue = "true",
                            fallbackValue = "true",
                            description =
                                    "With --watch=false, prints the status once and exits with 0.")
                    boolean watch,
            @Option(
                            names = "--timeout",
                            paramLabel = "DURATION",
                            defaultValue = "24h",
                            description = "How long to watch, such as 30m (default: 24h).")
                    String timeout,
            @Mixin ActionOptions options) {
        VerdictTracker verdicts = new VerdictTracker();
        if (!watch) {
            return options.run(
                    cli,
                    server -> RolloutResolver.find(server, rollout),
                    found -> verdicts.news(found) + VerdictTracker.line(found));
        }
        try (RestClient server = options.connect(cli)) {
            String id = RolloutResolver.find(server, rollout).id();
            String[] last = {""};
            String status =
                    new RolloutWatch(duration(timeout))
                            .until(
                                    "the rollout has not ended",
                                    () -> {
                                        RolloutView current = RolloutResolver.find(server, id);
                                        String verdict = verdicts.news(current);
                                        String line = VerdictTracker.line(current);
                                        if (!verdict.isEmpty() || !line.equals(last[0])) {
                                            options.printNext(
                                                    cli, current.raw(), () -> verdict + line);
                                            last[0] = line;
                                        }
                                        return Optional.of(current.status())
                                                .filter(RolloutWatch.OVER::contains);
                                    });
            return status.equals("completed") ? 0 : CommandException.NEGATIVE;
        }
    }

    @Command(
            name = "show",
            description = "Shows a rollout in detail, as myrctl describe rollout does.")
    int show(
            @Parameters(paramLabel = "ROLLOUT", description = RolloutResolver.HELP) String rollout,
            @Mixin ServerOptions options) {
        try (RestClient server = options.connect(cli)) {
            cli.out().print(DescribeCommand.describe(server, ResourceTable.ROLLOUTS, rollout));
            return 0;
        }
    }

    @Command(
            name = "evidence",
            description = "Prints the signed report of a rollout, for myrctl verify evidence.")
    int evidence(
            @Parameters(paramLabel = "ROLLOUT", description = RolloutResolver.HELP) String rollout,
            @Mixin ServerOptions options) {
        try (RestClient server = options.connect(cli)) {
            String id = RolloutResolver.find(server, rollout).id();
            SignedStatementView signed =
                    server.get(SignedStatementView.GET_ROLLOUT_EVIDENCE, Map.of("id", id));
            cli.out().println(Json.write(signed.raw()));
            return 0;
        }
    }

    @Command(name = "approve", description = "Approves the wave that is awaiting approval.")
    int approve(@Mixin RolloutControlOptions control) {
        // Approves the wave that the prompt showed, not one that starts in the meantime.
        return control.run(
                cli,
                "approve",
                RolloutView.APPROVE_ROLLOUT_WAVE,
                shown -> Map.of("wave", Value.of(shown.currentWave())));
    }

    @Command(name = "pause", description = "Pauses a rollout. Agents in progress finish.")
    int pause(@Mixin RolloutControlOptions control) {
        return control.run(cli, "pause", RolloutView.PAUSE_ROLLOUT, _ -> Map.of());
    }

    @Command(name = "resume", description = "Resumes a paused rollout.")
    int resume(@Mixin RolloutControlOptions control, @Mixin UnmaskedOption unmasked) {
        return control.release(
                cli,
                "resume",
                RolloutView.RESUME_ROLLOUT,
                UnmaskedOption.field(unmasked.isGiven()));
    }

    @Command(name = "abort", description = "Stops a rollout. Agents keep what they run.")
    int abort(@Mixin RolloutControlOptions control) {
        return control.run(cli, "abort", RolloutView.ABORT_ROLLOUT, _ -> Map.of());
    }

    @Command(
            name = "retry",
            description = "Retries the agents that failed, and resumes a paused rollout.")
    int retry(@Mixin RolloutControlOptions control) {
        return control.release(cli, "retry", RolloutView.RETRY_FAILED_ROLLOUT_TARGETS, Map.of());
    }

    @Command(name = "rollback", description = "Rolls back every agent that a rollout has changed.")
    int rollback(
            @Mixin RolloutControlOptions control,
            @Option(names = "--dry-run", description = PlanRequests.DRY_RUN) boolean dryRun,
            @Mixin UnmaskedOption unmasked) {
        return control.rollBack(cli, dryRun, unmasked.isGiven());
    }

    @Command(
            name = "accept-volume-drop",
            description = "Accepts every open finding about a lower data volume.")
    int acceptVolumeDrop(@Mixin RolloutControlOptions control) {
        return control.run(
                cli, "accept-volume-drop", RolloutView.ACCEPT_ROLLOUT_VOLUME_DROP, _ -> Map.of());
    }

    @Command(
            name = "accept-finding",
            description = "Accepts one finding of the analysis as intended.")
    int acceptFinding(
            @Mixin RolloutControlOptions control,
            @Parameters(
                            index = "1",
                            paramLabel = "FINDING",
                            description = "The finding's ID, as myrctl rollout show prints it.")
                    String finding) {
        return control.run(
                cli,
                "accept-finding",
                shown ->
                        "accept \"%s\" in %s"
                                .formatted(acceptable(shown, finding), plain(shown.fleetName())),
                RolloutView.ACCEPT_ROLLOUT_FINDING,
                _ -> Map.of("finding", Value.of(finding)),
                after ->
                        "Accepted finding %s\n%s%s"
                                .formatted(
                                        plain(finding),
                                        new VerdictTracker().news(after),
                                        VerdictTracker.line(after)));
    }

    /** The text of the open finding with this ID; an error that lists the open ones otherwise. */
    private static String acceptable(RolloutView rollout, String id) {
        List<AnalysisFindingView> open = new RolloutVerdict(rollout).open();
        StringBuilder choices = new StringBuilder();
        for (AnalysisFindingView finding : open) {
            if (finding.severity().equals("pause")) {
                String each = finding.id();
                String text = plain(finding.text());
                if (each.equals(id)) {
                    return text;
                }
                choices.append("\n  %s  # %s".formatted(plain(ShellWords.quote(each)), text));
            }
        }
        boolean isKnown = open.stream().anyMatch(each -> each.id().equals(id));
        throw CommandException.negative(
                (isKnown
                                        ? "\"%s\" is a failure or a regression, which cannot be accepted"
                                        : "no open finding has the ID \"%s\"")
                                .formatted(plain(id))
                        + (choices.isEmpty()
                                ? "; the rollout has no finding to accept"
                                : "; these can be accepted:" + choices));
    }

    @Command(name = "override-freeze", description = "Lets a rollout continue during a freeze.")
    int overrideFreeze(@Mixin RolloutControlOptions control) {
        return control.run(
                cli, "override-freeze", RolloutView.OVERRIDE_ROLLOUT_FREEZE, _ -> Map.of());
    }

    @Command(
            name = "override-backlog",
            description = "Lets a rollout continue despite queued data or an edited exporter.")
    int overrideBacklog(@Mixin RolloutControlOptions control) {
        return control.run(
                cli, "override-backlog", RolloutView.OVERRIDE_ROLLOUT_BACKLOG, _ -> Map.of());
    }

    @Command(
            name = "check",
            description = "Runs the checks of a rollout policy once, without a myriarch server.",
            footer = {
                "",
                "Exit codes: 0 all pass, 1 a check does not pass, 2 usage or other error."
            })
    int check(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "FILE",
                            description = "A policy file, or the repository directory.")
                    @Nullable Path file,
            @Mixin RolloutCheckRunner runner,
            @Mixin FormatOption format) {
        return runner.run(cli, file == null ? cli.repository() : file, format.isJson("text"));
    }

    static Duration duration(String text) {
        return GoDuration.parse(text)
                .map(GoDuration::toDuration)
                .filter(Duration::isPositive)
                .orElseThrow(() ->
                        CommandException.trouble(
                                "\"%s\" is not a duration such as 30m".formatted(text)));
    }
}
