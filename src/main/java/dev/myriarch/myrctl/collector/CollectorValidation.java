package dev.myriarch.myrctl.collector;

import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LocalPlatform;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.platform.domain.BridgeLock;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.IssueCode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Lets real collectors validate each distinct configuration that the fleets render for the sample
 * agents. Confined to one call.
 */
public final class CollectorValidation {
    private static final int MAX_MESSAGE_LENGTH = 600;

    private final Snapshot snapshot;
    private final CollectorSource collectors;
    private final Map<Distinct, Rendering> renderings = new LinkedHashMap<>();
    private final Set<Finding> reported = new HashSet<>();
    private final Issues issues = new Issues();

    /**
     * @param summary a line that says how many configurations which collector was given
     */
    public record Result(List<Issue> issues, String summary) {}

    private record Distinct(CollectorProgram collector, ConfigHash hash) {}

    /** A configuration, with the first fleet and sample that render it. */
    private record Rendering(
            CollectorProgram collector,
            Value config,
            Fleet fleet,
            SampleAgent sample,
            RenderRequest.AgentContext agent) {}

    private CollectorValidation(Snapshot snapshot, CollectorSource collectors) {
        this.snapshot = snapshot;
        this.collectors = collectors;
    }

    /**
     * @throws CommandException when a collector cannot be downloaded or run, or exceeds the timeout
     */
    public static Result run(Snapshot snapshot, CollectorSource collectors) {
        CollectorValidation validation = new CollectorValidation(snapshot, collectors);
        validation.collect();
        List<Rendering> all = List.copyOf(validation.renderings.values());
        List<List<RenderingValidator.Verdict>> verdicts =
                ParallelRuns.all(
                        all.stream()
                                .<Supplier<List<RenderingValidator.Verdict>>>map(each ->
                                        () ->
                                                RenderingValidator.validate(
                                                        each.collector(), each.config()))
                                .toList());
        for (int index = 0; index < all.size(); index++) {
            validation.report(all.get(index), verdicts.get(index));
        }
        String names =
                all.stream()
                        .map(each -> each.collector().name())
                        .distinct()
                        .collect(Collectors.joining(", "));
        return new Result(
                validation.issues.sorted(),
                all.isEmpty()
                        ? "no configuration was checked by a collector"
                        : "ran %s on %s"
                                .formatted(names, Plural.of(all.size(), "distinct configuration")));
    }

    private void collect() {
        Set<String> sampled = new HashSet<>();
        for (SampleAgent sample : snapshot.samples()) {
            if (BridgeLock.isBridge(sample.attributes(), Map.of())) {
                continue;
            }
            RenderRequest.AgentContext agent =
                    snapshot.hypothetical(sample.attributes(), sample.labels(), Optional.empty());
            for (Fleet fleet : snapshot.candidates(agent.attributes())) {
                sampled.add(fleet.name());
                // The checks of the repository have reported why a rendering fails.
                if (snapshot.render(fleet, agent) instanceof RenderResult.Rendered rendered) {
                    collect(fleet, sample, agent, rendered);
                }
            }
        }
        for (Fleet fleet : snapshot.fleets()) {
            if (!sampled.contains(fleet.name())) {
                issues.info(
                        IssueCode.COLLECTOR_NOT_CHECKED,
                        fleet.meta().origin(),
                        "not checked by the collector: no sample agent is a collector of this fleet; add one");
            }
        }
    }

    private void collect(
            Fleet fleet,
            SampleAgent sample,
            RenderRequest.AgentContext agent,
            RenderResult.Rendered rendered) {
        String os = sample.attributes().getOrDefault("os.type", LocalPlatform.os());
        CollectorSource.Choice choice =
                os.equalsIgnoreCase(LocalPlatform.os())
                        ? collectors.choose(fleet, sample)
                        : new CollectorSource.Choice.Unavailable(
                                "the configuration is for %s; run this command there"
                                        .formatted(os));
        switch (choice) {
            case CollectorSource.Choice.Unavailable(String reason) ->
                    add(
                            Finding.info(
                                    IssueCode.COLLECTOR_NOT_CHECKED,
                                    fleet.meta().origin(),
                                    "not checked by the collector: " + reason),
                            fleet,
                            sample);
            case CollectorSource.Choice.Found(CollectorProgram collector) ->
                    renderings.computeIfAbsent(
                            new Distinct(collector, rendered.hash()),
                            _ ->
                                    new Rendering(
                                            collector,
                                            YamlReader.read(rendered.body(), YamlLimits.defaults())
                                                    .getFirst()
                                                    .toValue(),
                                            fleet,
                                            sample,
                                            agent));
        }
    }

    private void report(Rendering rendering, List<RenderingValidator.Verdict> verdicts) {
        for (RenderingValidator.Verdict verdict : verdicts) {
            // By component, because provenance is limited in size.
            String part = verdict.path().prefix(2).toString();
            SettingOrigins origins =
                    new SettingOrigins(
                            snapshot.blueprints(),
                            snapshot.explain(
                                            rendering.fleet(),
                                            rendering.agent(),
                                            Map.of(),
                                            part,
                                            () -> false)
                                    .provenance()
                                    .orElseThrow(),
                            rendering.fleet().meta().at("spec.blueprint"));
            String place =
                    verdict.path().depth() == 0 ? "the configuration" : verdict.path().toString();
            String reason =
                    Ellipsis.inMiddle(
                            origins.redact(
                                    snapshot.secrets().known().removeFrom(verdict.message()),
                                    rendering.config()),
                            MAX_MESSAGE_LENGTH);
            Origin origin = origins.of(verdict.path());
            add(
                    verdict.isError()
                            ? Finding.error(
                                    IssueCode.COLLECTOR_REJECTS,
                                    origin,
                                    "%s rejects %s: %s"
                                            .formatted(rendering.collector().name(), place, reason))
                            : Finding.info(
                                    IssueCode.COLLECTOR_NOT_CHECKED,
                                    origin,
                                    "%s was not fully checked by the collector: %s"
                                            .formatted(place, reason)),
                    rendering.fleet(),
                    rendering.sample());
        }
    }

    /** A line that several renderings share is reported once. */
    private void add(Finding finding, Fleet fleet, SampleAgent sample) {
        if (reported.add(finding)) {
            issues.add(finding, Issue.context(sample.name(), fleet.name()));
        }
    }
}
