package dev.myriarch.myrctl.server;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.DiffText;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.repo.DeclarationOptions;
import dev.myriarch.myrctl.repo.RepositoryFiles;
import dev.myriarch.myrctl.view.MaskingText;
import dev.myriarch.myrctl.view.PlanDiffs;
import dev.myriarch.myrctl.view.TermNotes;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.platform.gen.GitOpsPlanFileDto;
import dev.myriarch.platform.gen.GitOpsPlanRequestDto;
import dev.myriarch.platform.gen.view.GitOpsPlanView;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What a revision would do to the agents that a server knows. */
@Command(
        name = "plan",
        description = {
            "Previews what a directory or branch would do to a server's agents: which lose"
                    + " their fleet, which get what change, in which waves and how long it would"
                    + " take. Changes nothing.",
            "It prints the Change that declares the effects; with --collector also the factors that saved samples give.",
            "Exit codes: 0 the revision is valid, 1 it is not or --fail-if-blocking applies, 2 usage or other error, 4"
                    + " not signed in or not permitted, 5 no response."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class PlanCommand implements Callable<Integer> {
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Duration BUSY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration BUSY_PAUSE = Duration.ofSeconds(2);

    private final CliContext cli;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "DIR",
            description =
                    "Directory with the GitOps objects (default: gitops if it exists, else"
                            + " the current directory).")
    private @Nullable Path folder;

    @Option(
            names = "--branch",
            paramLabel = "NAME",
            description = "A branch of the server's repository, instead of a directory.")
    private @Nullable String branch;

    @Option(names = "--stat", description = "Leaves out the changed lines.")
    private boolean stat;

    @Option(names = "--full", description = DiffText.FULL_OPTION)
    private boolean isFull;

    @Option(
            names = "--fail-if-blocking",
            description =
                    "Also fails if the revision would await a confirmation or an approval, which blocks all later commits.")
    private boolean failsIfBlocking;

    @Mixin private final DeclarationOptions declarations = new DeclarationOptions();
    @Mixin private final ServerOptions options = new ServerOptions();
    @Mixin private final FormatOption outputFormat = new FormatOption();

    public PlanCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        String form = outputFormat.choice(List.of("text", "json", "markdown"));
        boolean runsSamples = declarations.runsSamples(cli);
        if (runsSamples && branch != null) {
            throw CommandException.trouble("--collector needs a directory, not --branch");
        }
        GitOpsPlanRequestDto asked = request();
        try (RestClient server = options.connect(cli)) {
            GitOpsPlanView plan = send(server, asked);
            if (runsSamples && plan.valid() && plan.baseIsPresent()) {
                plan =
                        declarations.withMeasured(
                                cli,
                                plan,
                                plan.base(),
                                Optional.ofNullable(folder).orElseGet(cli::repository));
            }
            cli.out()
                    .print(
                            switch (form) {
                                case "json" -> OutputText.json(plan.raw()) + "\n";
                                case "markdown" -> PlanFormatter.markdown(plan, detail());
                                default -> TermNotes.appendedTo(PlanFormatter.text(plan, detail()));
                            });
            if (form.equals("json") || (form.equals("text") && !cli.hasPerson())) {
                cli.out().flush();
                MaskingText.warningsIn(plan).forEach(cli.err()::println);
            }
            if (failsIfBlocking && PlanFormatter.isHeld(plan)) {
                cli.out().flush();
                throw CommandException.negative(
                        "the revision would block all commits until it is confirmed or approved. If that is agreed,"
                                + " omit --fail-if-blocking; in the CI of myrctl init, add the label allow-blocking and run it again."
                                + " If the cause is not your change, rebase, or check whether an earlier commit already waits");
            }
            return plan.valid() ? 0 : CommandException.NEGATIVE;
        }
    }

    private PlanDiffs.Detail detail() {
        if (stat) {
            return PlanDiffs.Detail.NONE;
        }
        return isFull ? PlanDiffs.Detail.FULL : PlanDiffs.Detail.SHORTENED;
    }

    /**
     * Retries while the server is busy: a replica computes one plan at a time, and a merge queue
     * starts several jobs at once.
     */
    private static GitOpsPlanView send(RestClient server, GitOpsPlanRequestDto asked) {
        long start = System.nanoTime();
        while (true) {
            try {
                return server.post(GitOpsPlanView.PLAN_GIT_OPS_REVISION, Map.of(), asked.toValue());
            } catch (RemoteException e) {
                if (e.status() != TOO_MANY_REQUESTS
                        || System.nanoTime() - start > BUSY_TIMEOUT.toNanos()) {
                    throw e;
                }
            }
            try {
                Thread.sleep(BUSY_PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw CommandException.trouble("interrupted while waiting for another plan to end");
            }
        }
    }

    private GitOpsPlanRequestDto request() {
        if (branch != null) {
            if (folder != null) {
                throw CommandException.trouble("give either a directory or --branch");
            }
            return new GitOpsPlanRequestDto(Optional.of(branch), Optional.empty());
        }
        RepositorySource.Fetch.Content content =
                RepositoryFiles.read(cli, Optional.ofNullable(folder).orElseGet(cli::repository));
        // Such files are not sent, so the server would call a revision valid that it refuses later.
        for (Issue issue : content.issues()) {
            if (issue.isError()) {
                throw CommandException.negative(
                        "the repository is not valid: "
                                + OutputText.plain(
                                        issue.file().isEmpty()
                                                ? issue.message()
                                                : issue.file() + ": " + issue.message()));
            }
        }
        List<GitOpsPlanFileDto> files = new ArrayList<>();
        for (RepositoryFile file : content.files()) {
            String text =
                    RepositoryFiles.text(file)
                            .orElseThrow(() ->
                                    CommandException.trouble(
                                            OutputText.plain(file.path())
                                                    + " is not valid text; save the file as UTF-8"));
            files.add(new GitOpsPlanFileDto(file.path(), text));
        }
        // The server warns about these by their names alone.
        content.issues().stream()
                .filter(issue -> issue.is(IssueCode.FILE_IGNORED))
                .forEach(issue -> files.add(new GitOpsPlanFileDto(issue.file(), "")));
        return new GitOpsPlanRequestDto(Optional.empty(), Optional.of(files));
    }
}
