package dev.myriarch.fleet.gitops.validate;

import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.names.DistributionNames;
import dev.myriarch.platform.domain.BridgeLock;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Renders the fleets for the sample agents and looks at who belongs where. */
final class SampleCheck {
    /** Renderings of one check; more samples than that show nothing new. */
    private static final int MAX_RENDERINGS = 100_000;

    /** What a Bridge reports of itself in each mode. */
    private static final List<Map<String, String>> BRIDGES =
            List.of(
                    Map.of(
                            "service.name",
                            Brand.BRIDGE_SERVICE_NAME,
                            "service.version",
                            "0.158.0",
                            "service.instance.id",
                            "0197f0a0-0000-7000-8000-000000000000",
                            "os.family",
                            "linux",
                            "host.name",
                            "opamp-bridge",
                            Brand.BRIDGE_MODE_ATTRIBUTE,
                            "operator"),
                    Map.ofEntries(
                            Map.entry("service.name", "collector"),
                            Map.entry("service.version", "0.158.0"),
                            Map.entry(
                                    "service.instance.id", "0197f0a0-0000-7000-8000-000000000001"),
                            Map.entry("os.family", "linux"),
                            Map.entry("host.name", "collector"),
                            Map.entry("k8s.cluster.uid", "00000000-0000-4000-8000-000000000000"),
                            Map.entry("k8s.namespace.name", "observability"),
                            Map.entry("k8s.workload.name", "collector"),
                            Map.entry("k8s.workload.type", "Deployment"),
                            Map.entry("opentelemetry.io/agent.type", "standalone"),
                            Map.entry(Brand.BRIDGE_MODE_ATTRIBUTE, "standalone")));

    private final Snapshot snapshot;

    private final Optional<ComponentSet> components;
    private final TimeBudget budget;
    private final Issues issues;
    private final Set<Finding> told = new HashSet<>();
    private final CoverageRecorder coverage;
    private boolean reportedMissingVersion;
    private int renderings;

    private SampleCheck(
            Snapshot snapshot,
            Optional<ComponentSet> components,
            TimeBudget budget,
            CoverageRecorder coverage,
            Issues issues) {
        this.coverage = coverage;
        this.snapshot = snapshot;

        this.components = components;
        this.budget = budget;
        this.issues = issues;
    }

    /**
     * @param components what the collectors of samples contain that do not say so themselves
     */
    static void check(
            Snapshot snapshot,
            Optional<ComponentSet> components,
            TimeBudget budget,
            CoverageRecorder coverage,
            Issues issues) {
        SampleCheck check = new SampleCheck(snapshot, components, budget, coverage, issues);
        if (!check.checkBridges()) {
            return;
        }
        for (SampleAgent sample : snapshot.samples()) {
            if (!check.checkSample(sample)) {
                return;
            }
        }
    }

    private RenderRequest.AgentContext agent(
            Map<String, String> attributes, Map<String, String> labels) {
        return snapshot.hypothetical(attributes, labels, Optional.empty());
    }

    /** False when the check must end. */
    private boolean checkBridges() {
        List<Map<String, String>> views = new ArrayList<>();
        BRIDGES.forEach(attributes -> views.add(agent(attributes, Map.of()).attributes()));
        snapshot.samples().stream()
                .filter(SampleCheck::isBridge)
                .forEach(sample ->
                        views.add(agent(sample.attributes(), sample.labels()).attributes()));
        for (Fleet fleet : snapshot.fleets()) {
            if (!hasTime(fleet.meta())) {
                return false;
            }
            boolean selected =
                    views.stream().anyMatch(each -> fleet.match().selector().matches(each));
            if (selected && !fleet.manageBridges()) {
                issues.warning(
                        IssueCode.BRIDGE_SELECTED,
                        fleet.meta().at("spec.selector"),
                        "the selector also matches an OpAMP Bridge, which stays locked; select on an attribute that"
                                + " a Bridge does not report, such as os.type");
            }
        }
        return true;
    }

    static boolean isBridge(SampleAgent sample) {
        return BridgeLock.isBridge(sample.attributes(), Map.of());
    }

    /** False when the check must end. */
    private boolean checkSample(SampleAgent sample) {
        if (!hasTime(sample.meta())) {
            return false;
        }
        RenderRequest.AgentContext agent =
                snapshot.hypothetical(
                                sample.attributes(),
                                sample.labels(),
                                sample.components().or(() -> components))
                        .withCollectorVersion(sample.collectorVersion());
        Map<String, String> view = agent.attributes();
        List<Fleet> candidates = snapshot.candidates(view);
        switch (FleetMatcher.match(candidates, view)) {
            case FleetMatcher.Match.Member _ -> {}
            case FleetMatcher.Match.Ambiguous ambiguous ->
                    issues.warning(
                            IssueCode.FLEET_AMBIGUOUS, sample.meta().origin(), ambiguous.message());
            case FleetMatcher.Match.Unassigned _ -> {
                if (!isBridge(sample)) {
                    issues.warning(
                            IssueCode.SAMPLE_UNASSIGNED,
                            sample.meta().origin(),
                            "no fleet matches this agent");
                }
            }
        }
        if (isBridge(sample)) {
            return true;
        }
        for (Fleet fleet : candidates) {
            if (!mayRender(sample)) {
                return false;
            }
            render(fleet, sample, agent);
        }
        return true;
    }

    private boolean mayRender(SampleAgent sample) {
        if (!hasTime(sample.meta())) {
            return false;
        }
        renderings++;
        if (renderings > MAX_RENDERINGS) {
            issues.error(
                    IssueCode.REPOSITORY_TOO_COMPLEX,
                    sample.meta().origin(),
                    "fleets and sample agents produce more than %d renderings; keep one sample for each kind of agent"
                            .formatted(MAX_RENDERINGS));
            return false;
        }
        return true;
    }

    private boolean hasTime(ObjectMeta meta) {
        if (budget.isExceeded()) {
            issues.error(IssueCode.TIME_BUDGET_EXCEEDED, meta.origin(), RepositoryParser.TOO_LONG);
            return false;
        }
        return true;
    }

    /** Upstream's history of component names proves nothing about an own build. */
    private static Finding forDistribution(Fleet fleet, Finding finding) {
        boolean isFromHistory =
                finding.code() == IssueCode.UNKNOWN_COMPONENT
                        && finding.hold() == Finding.Hold.NONE;
        return isFromHistory
                        && !DistributionNames.UPSTREAM.contains(fleet.collector().distribution())
                ? finding.asRemark()
                : finding;
    }

    private void render(Fleet fleet, SampleAgent sample, RenderRequest.AgentContext agent) {
        List<Finding> findings =
                switch (snapshot.render(fleet, agent, budget)) {
                    case RenderResult.Failed(var all) -> all;
                    case RenderResult.Rendered rendered -> {
                        recordCoverage(fleet, sample, rendered);
                        yield rendered.warnings().stream()
                                .map(each -> forDistribution(fleet, each))
                                .toList();
                    }
                };
        Issue.Context context = Issue.Context.sample(sample.name(), fleet.name());
        for (Finding finding : findings) {
            if (told.add(finding)) {
                issues.add(finding, context);
            }
        }
    }

    /** {@link FleetCheck} covers a sample without a version if its fleet has a target version. */
    private void recordCoverage(Fleet fleet, SampleAgent sample, RenderResult.Rendered rendered) {
        if (sample.collectorVersion().isPresent()) {
            coverage.add(fleet, rendered);
            coverage.remark(
                            sample.collectorVersion().get(),
                            rendered,
                            sample.meta().at("spec.collectorVersion"))
                    .ifPresent(issues::add);
        } else if (fleet.collector().version().isEmpty()) {
            coverage.add(fleet, rendered);
            if (!reportedMissingVersion) {
                reportedMissingVersion = true;
                issues.info(
                        IssueCode.UNCHECKED_SETTINGS,
                        sample.meta().origin(),
                        "settings are not checked for sample agents without collectorVersion, such as this one");
            }
        }
    }
}
