package dev.myriarch.myrctl.server.tap;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.otlp.OtlpRequests;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.lib.otlp.SampleSummary;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.myrctl.cli.Interruption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.pipeline.SampleFiles;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.repo.SampleSaveOptions;
import dev.myriarch.myrctl.server.ActionOptions;
import dev.myriarch.myrctl.server.AgentIdResolver;
import dev.myriarch.myrctl.server.ReasonOption;
import dev.myriarch.myrctl.view.SampleText;
import dev.myriarch.platform.gen.view.AgentDetailView;
import dev.myriarch.platform.gen.view.AgentSummaryView;
import dev.myriarch.platform.gen.view.PipelineGraphView;
import dev.myriarch.platform.gen.view.SampledRecordView;
import dev.myriarch.platform.gen.view.TemporaryChangePlanView;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows live records of one pipeline of an agent, then where their bytes are. */
@Command(
        name = "tap",
        description = {
            "Shows a random sample of the records in one pipeline of an agent, then a summary by bytes. The collector restarts for it. Ctrl-C ends the tap early, with the summary.",
            "Requires spec.temporaryChanges.tap in the fleet, and the permission agents:tap."
        },
        footer = {
            "",
            "Examples:",
            "  myrctl tap web-1 --pipeline logs",
            "  myrctl tap web-1 --pipeline logs --summary --save web-logs",
            "",
            "With --output json, each line is an object whose type is record or summary.",
            "Exit codes: 0 done, 1 not allowed, failed or no records, 2 usage or other error, 3 timed out, 4 not signed in or not permitted, 5 no response, 130 after Ctrl-C."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class TapCommand implements Callable<Integer> {
    private final CliContext cli;

    @Parameters(paramLabel = "AGENT", description = AgentIdResolver.HELP)
    private String agent = "";

    @Option(
            names = {"-p", "--pipeline"},
            paramLabel = "ID",
            description = "Such as logs/app. Required if the collector has several.")
    private @Nullable String pipeline;

    @Option(
            names = "--before-processors",
            description =
                    "Samples before the processors, where nothing is masked yet. Requires spec.temporaryChanges.tapBeforeProcessors.")
    private boolean isBeforeProcessors;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "How long to sample, from 10s to 10m (default: 1m).")
    private @Nullable String duration;

    @Option(
            names = "--max-records",
            paramLabel = "N",
            description = "Ends the tap after N records (default: 1000).")
    private @Nullable Integer maxRecords;

    @Option(
            names = "--one-in",
            paramLabel = "N",
            description =
                    "Samples one record in N (default: as many as spread the sample over the duration).")
    private @Nullable Integer oneIn;

    @Option(names = "--summary", description = "Prints only the summary.")
    private boolean isSummaryOnly;

    @Option(
            names = "--force",
            description = "Restarts the collector although it may lose queued data.")
    private boolean force;

    @Mixin private final SampleSaveOptions save = new SampleSaveOptions();
    @Mixin private final ReasonOption reason = new ReasonOption();
    @Mixin private final ConfirmationPrompt prompt = new ConfirmationPrompt();
    @Mixin private final ActionOptions options = new ActionOptions();

    public TapCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        try (RestClient server = options.connect(cli)) {
            Map<String, String> path =
                    Map.of("id", AgentIdResolver.id(server, agent.replaceFirst("^agents?/", "")));
            AgentSummaryView summary = server.get(AgentDetailView.GET_AGENT, path).summary();
            String host = summary.hostname();
            PipelineGraphView graph = server.get(PipelineGraphView.GET_AGENT_PIPELINES, path);
            String chosen = pipeline(graph);
            Value.Mapping request = request(chosen);
            TemporaryChangePlanView plan =
                    server.post(TemporaryChangePlanView.PLAN_TEMPORARY_CHANGE, path, request);
            requireAllowed(plan);
            Optional<SampleSaveOptions.Destination> destination =
                    save.prepare(cli, summary.fleetName(), host, chosen);
            plan.warnings().forEach(each -> remark("warning: " + each));
            prompt.ask(
                    cli, plain("Restart the collector on %s to sample %s".formatted(host, chosen)));
            try (Interruption interruption = Interruption.watch(cli)) {
                OtlpSignal signal = OtlpSignal.ofPipeline(chosen).orElseThrow();
                TapSample result =
                        new TapSession(server, path, this::remark)
                                .run(
                                        request,
                                        interruption::isRequested,
                                        item -> print(signal, item));
                return finish(
                        result,
                        signal,
                        () ->
                                destination.ifPresent(each ->
                                        each.save(
                                                new SampleFiles.Origin(
                                                        host,
                                                        chosen,
                                                        processors(graph, chosen),
                                                        !isBeforeProcessors,
                                                        result.recordsPerSecond(),
                                                        result.missing(),
                                                        Instant.now()),
                                                result.items())));
            }
        }
    }

    private String pipeline(PipelineGraphView graph) {
        List<String> known =
                graph.pipelines().stream()
                        .map(each -> each.id())
                        .filter(id -> OtlpSignal.ofPipeline(id).isPresent())
                        .toList();
        String given = pipeline;
        if (given == null && known.size() == 1) {
            return known.getFirst();
        }
        // The server decides about a pipeline that the graph lacks, and names those that it has.
        if (given != null && OtlpSignal.ofPipeline(given).isPresent()) {
            return given;
        }
        throw CommandException.trouble(
                plain(
                        known.isEmpty()
                                ? "the agent has no pipeline of logs, metrics or traces"
                                : "choose a pipeline with --pipeline: "
                                        + String.join(", ", known)));
    }

    private static List<String> processors(PipelineGraphView graph, String pipeline) {
        return graph.pipelines().stream()
                .filter(each -> each.id().equals(pipeline))
                .flatMap(each -> each.processors().stream())
                .map(each -> each.id())
                .toList();
    }

    private Value.Mapping request(String chosen) {
        Map<String, Value> body = reason.body();
        body.put("kind", Value.of("tap"));
        body.put("pipeline", Value.of(chosen));
        body.put("position", Value.of(isBeforeProcessors ? "before" : "after"));
        body.put("force", Value.of(force));
        Optional.ofNullable(duration).ifPresent(each -> body.put("duration", Value.of(each)));
        Optional.ofNullable(maxRecords).ifPresent(each -> body.put("maxRecords", Value.of(each)));
        Optional.ofNullable(oneIn).ifPresent(each -> body.put("oneIn", Value.of(each)));
        return new Value.Mapping(body);
    }

    private static void requireAllowed(TemporaryChangePlanView plan) {
        if (!plan.allowed()) {
            String message = plain(plan.obstacle().reason());
            throw plan.obstacle().code().equals("role")
                    ? CommandException.notPermitted(message)
                    : CommandException.negative(
                            plan.obstacle().forceable()
                                    ? message + "; --force starts the tap anyway"
                                    : message);
        }
    }

    private void print(OtlpSignal signal, SampledRecordView item) {
        if (!isSummaryOnly) {
            options.printNext(
                    cli,
                    typed("record", item.raw().entriesOrEmpty()),
                    () -> SampleText.record(signal, item));
            if (cli.out().checkError()) {
                throw CommandException.trouble("the standard output is closed");
            }
        }
    }

    private int finish(TapSample result, OtlpSignal signal, Runnable saving) {
        SampleSummary summary = SampleSummary.of(OtlpRequests.of(signal, result.items()));
        if (summary.records() > 0 || !options.isText()) {
            Map<String, Value> fields = new LinkedHashMap<>(summary.toValue().entriesOrEmpty());
            fields.put("tap", result.change().raw());
            options.printNext(
                    cli,
                    typed("summary", fields),
                    () -> (isSummaryOnly ? "" : "\n") + SampleText.summary(summary));
        }
        result.missing().forEach(each -> remark("warning: " + each));
        if (summary.records() == 0) {
            remark(
                    result.isFailed()
                            ? "no records arrived"
                            : "no records arrived; if the pipeline has little data, try a longer --for, or --one-in 1");
            return CommandException.NEGATIVE;
        }
        saving.run();
        return result.isFailed() ? CommandException.NEGATIVE : 0;
    }

    private static Value typed(String type, Map<String, Value> fields) {
        Map<String, Value> typed = new LinkedHashMap<>();
        typed.put("type", Value.of(type));
        typed.putAll(fields);
        return new Value.Mapping(typed);
    }

    private void remark(String text) {
        cli.err().println(plain(text));
        cli.err().flush();
    }
}
