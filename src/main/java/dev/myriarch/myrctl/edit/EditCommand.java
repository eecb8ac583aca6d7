package dev.myriarch.myrctl.edit;

import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.Interruption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.collector.CollectorProgram;
import dev.myriarch.myrctl.edit.preview.DraftPreviewer;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.repo.PipelineOptions;
import dev.myriarch.myrctl.repo.PipelineRuns;
import dev.myriarch.myrctl.server.ServerTraffic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Serves the page of the pipeline editor until Ctrl-C. */
@Command(
        name = "edit",
        description = {
            "Serves a page on this machine that edits a fleet's pipelines in your clone. After each edit, a local collector shows the records before and after every step. No file changes until you save.",
            "Open the URL that it prints. Only a tap needs a server. Ctrl-C ends it, and discards unsaved edits."
        },
        footer = {
            "",
            "Examples:",
            "  myrctl edit linux-hosts --collector auto",
            "  myrctl edit --collector ./otelcol-contrib --records shop.log",
            "",
            "Exit codes: 1 the repository is not valid, 2 usage or other error, 130 after Ctrl-C."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class EditCommand implements Callable<Integer> {
    private static final Duration FILE_POLL = Duration.ofMillis(300);

    private final CliContext cli;

    @Parameters(
            arity = "0..1",
            paramLabel = "FLEET",
            description = "The fleet to open (default: the first by name).")
    private @Nullable String fleet;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "The directory with the GitOps objects (default: gitops if it exists, else the current directory).")
    private @Nullable Path directory;

    @Option(
            names = "--sample",
            paramLabel = "NAME",
            description = "The sample agent whose configuration runs (default: one of the fleet).")
    private @Nullable String sampleAgent;

    @Option(
            names = {"-p", "--pipeline"},
            paramLabel = "ID",
            description = "The pipeline to open (default: one that exports logs).")
    private @Nullable String pipeline;

    @Option(
            names = "--records",
            paramLabel = "FILE",
            description = "Log lines or OTLP JSON to start with.")
    private @Nullable Path records;

    @Option(
            names = "--records-per-second",
            paramLabel = "N",
            description =
                    "How many such records the fleet receives, for the GB a day (default: known only for a tap).")
    private @Nullable Double recordsPerSecond;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The port on 127.0.0.1 (default: a free one).")
    private int port;

    @Mixin private final PipelineOptions pipelines = new PipelineOptions();
    @Mixin private final ServerTraffic server;

    public EditCommand(CliContext cli) {
        this.cli = cli;
        this.server = new ServerTraffic(cli);
    }

    @Override
    public Integer call() {
        checkNumbers();
        PipelineRuns runs =
                pipelines
                        .runs(cli)
                        .orElseThrow(() ->
                                CommandException.trouble(
                                        "the preview needs a collector on this machine. Add \"--collector auto\" to download and verify the fleet's version of otelcol-contrib, or \"--collector PATH\" to use your own"));
        var workspace =
                new EditWorkspace(cli, Objects.requireNonNullElseGet(directory, cli::repository));
        var previewer = new DraftPreviewer(runs, Optional.ofNullable(recordsPerSecond));
        try {
            EditTarget target =
                    workspace.open(Optional.ofNullable(fleet), Optional.ofNullable(sampleAgent));
            // A download, and its failure, belong in the terminal.
            CollectorProgram collector = previewer.collector(target.rendering());
            serve(
                    new EditSession(
                            workspace,
                            previewer,
                            pipeline == null ? target : target.select(pipeline)),
                    collector);
        } catch (PipelineException | MyriarchException e) {
            throw CommandException.trouble(OutputText.plain(String.valueOf(e.getMessage())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    private void checkNumbers() {
        if (port < 0 || port > 65_535) {
            throw CommandException.trouble("--port must be from 1 to 65535, or 0 for a free one");
        }
        if (recordsPerSecond != null && !(recordsPerSecond > 0 && recordsPerSecond <= 1e12)) {
            throw CommandException.trouble(
                    "--records-per-second must be above 0 and at most 1e12, such as 2500");
        }
    }

    private void serve(EditSession session, CollectorProgram collector)
            throws InterruptedException {
        // The session closes first: it lets a running save finish.
        try (Interruption interruption = Interruption.watch(cli);
                TapRecorder taps = new TapRecorder(server, session);
                EditServer http =
                        EditServer.start(
                                port, new EditRoutes(session, taps, server).all(), cli.err());
                session) {
            Optional.ofNullable(records)
                    .ifPresent(file -> session.load(target -> target.texts().read(cli, file)));
            cli.err()
                    .println(
                            "editing the fleet %s with %s; Ctrl-C ends it. Open this URL in a browser on this machine:"
                                    .formatted(session.state().target().fleet(), collector.name()));
            cli.err().flush();
            cli.out().println(http.url());
            cli.out().flush();
            while (!interruption.isRequested()) {
                session.reload();
                Thread.sleep(FILE_POLL);
            }
            int unsaved = session.state().target().unsavedEdits();
            if (unsaved > 0) {
                cli.err().println("discarded " + Plural.of(unsaved, "unsaved edit"));
            }
        }
    }
}
