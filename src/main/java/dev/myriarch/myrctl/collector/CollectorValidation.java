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
import dev.myriarch.fleet.gitops.validate.CheckCoverage;
import dev.myriarch.fleet.gitops.validate.SelectorAgent;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.lib.base.names.ContentCheck;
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
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets real collectors validate each distinct configuration that the fleets render for the sample
 * agents, or else for an agent from their selector. Confined to one call.
 */
public final class CollectorValidation {
    private static final int MAX_MESSAGE_LENGTH = 600;
    private static final String OS_TYPE = "os.type";

    private final Snapshot snapshot;
    private final CollectorSource collectors;
    private final Map<Distinct, Rendering> renderings = new LinkedHashMap<>();
    private final Set<Finding> reported = new HashSet<>();
    private final Issues issues = new Issues();
    private final Set<String> submitted = new HashSet<>();
    private final Set<String> skipped = new HashSet<>();

    /**
     * @param summary a line that says how many configurations which collector was given
     * @param accepted the components that passed in every rendering, by {@link CheckCoverage#key}
     * @param hasChecked whether a collector accepted or rejected any component
     */
    public record Result(
            List<Issue> issues, String summary, Set<String> accepted, boolean hasChecked) {}

    private record Distinct(CollectorProgram collector, ConfigHash hash) {}

    /**
     * A sample agent in a fleet, or an agent from the fleet's selector.
     *
     * @param context added to its messages
     * @param judge gives its findings their severity
     */
    private record Subject(
            Fleet fleet,
            RenderRequest.AgentContext agent,
            Optional<String> version,
            HostSystem system,
            Issue.Context context,
            UnaryOperator<Finding> judge) {}

    /** A configuration, with the first of its agents for which the fewest errors are excused. */
    private record Rendering(
            CollectorProgram collector, Value config, List<String> components, Subject subject) {
        List<RenderingValidator.Verdict> validate() {
            List<RenderingValidator.Verdict> verdicts =
                    RenderingValidator.validate(collector, config, subject.system());
            return verdicts.stream()
                    .filter(each ->
                            ContentBranch.isIn(config)
                                    && each.path().toString().contains(ContentCheck.NAME))
                    .findFirst()
                    .map(this::validateWithoutContents)
                    .orElse(verdicts);
        }

        /** The server gives a collector that lacks their components no content counters. */
        private List<RenderingValidator.Verdict> validateWithoutContents(
                RenderingValidator.Verdict cause) {
            var remark =
                    new RenderingValidator.Verdict(
                            false,
                            cause.path(),
                            "it cannot count the contents of logs (%s)".formatted(cause.message()));
            return Stream.concat(
                            RenderingValidator.validate(
                                    collector, ContentBranch.without(config), subject.system())
                                    .stream(),
                            Stream.of(remark))
                    .toList();
        }

        /**
         * Whether the collector accepted or rejected any component. A verdict without a path means
         * that it stopped before it had checked the configuration.
         */
        boolean isCheckedBy(List<RenderingValidator.Verdict> verdicts) {
            List<String> parts =
                    verdicts.stream().map(each -> each.path().prefix(2).toString()).toList();
            return verdicts.stream().anyMatch(RenderingValidator.Verdict::isError)
                    || (verdicts.stream().allMatch(each -> each.path().depth() > 0)
                            && !parts.containsAll(components));
        }
    }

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
                                .<Supplier<List<RenderingValidator.Verdict>>>map(
                                        each -> each::validate)
                                .toList());
        boolean hasChecked = false;
        for (int index = 0; index < all.size(); index++) {
            validation.report(all.get(index), verdicts.get(index));
            hasChecked |= all.get(index).isCheckedBy(verdicts.get(index));
        }
        String names =
                all.stream()
                        .map(each -> each.collector().name())
                        .distinct()
                        .collect(Collectors.joining(", "));
        validation.submitted.removeAll(validation.skipped);
        return new Result(
                validation.issues.sorted(),
                all.isEmpty()
                        ? "no configuration was checked by a collector"
                        : "ran %s on %s"
                                .formatted(names, Plural.of(all.size(), "distinct configuration")),
                Set.copyOf(validation.submitted),
                hasChecked);
    }

    private void collect() {
        for (SampleAgent sample : snapshot.samples()) {
            if (BridgeLock.isBridge(sample.attributes(), Map.of())) {
                continue;
            }
            RenderRequest.AgentContext agent =
                    snapshot.hypothetical(sample.attributes(), sample.labels(), Optional.empty());
            for (Fleet fleet : snapshot.candidates(agent.attributes())) {
                collect(
                        new Subject(
                                fleet,
                                agent,
                                sample.collectorVersion(),
                                system(agent, HostSystem.SAME),
                                Issue.Context.sample(sample.name(), fleet.name()),
                                UnaryOperator.identity()));
            }
        }
        SelectorAgent.Factory agents = new SelectorAgent.Factory(snapshot, Optional.empty());
        for (Fleet fleet : SelectorAgent.unsampled(snapshot)) {
            agents.of(fleet)
                    .ifPresent(agent ->
                            collect(
                                    new Subject(
                                            fleet,
                                            agent.context(),
                                            agent.context().collectorVersion(),
                                            system(agent.context(), HostSystem.UNKNOWN),
                                            agent.messageContext(),
                                            agent::judge)));
        }
    }

    private static HostSystem system(RenderRequest.AgentContext agent, HostSystem ifUnstated) {
        return Optional.ofNullable(agent.attributes().get(OS_TYPE))
                .map(os ->
                        os.equalsIgnoreCase(LocalPlatform.os())
                                ? HostSystem.SAME
                                : HostSystem.OTHER)
                .orElse(ifUnstated);
    }

    private void collect(Subject subject) {
        Fleet fleet = subject.fleet();
        // The checks of the repository have reported why a rendering fails.
        if (!(snapshot.render(fleet, subject.agent()) instanceof RenderResult.Rendered rendered)) {
            return;
        }
        List<String> components = rendered.coverage().stream().map(CheckCoverage::key).toList();
        submitted.addAll(components);
        switch (collectors.choose(fleet, subject.version())) {
            case CollectorSource.Choice.Unavailable(String reason) -> {
                skipped.addAll(components);
                add(
                        Finding.info(
                                IssueCode.COLLECTOR_NOT_CHECKED,
                                fleet.meta().origin(),
                                "not checked by the collector: " + reason),
                        subject);
            }
            case CollectorSource.Choice.Found(CollectorProgram collector) -> {
                if (subject.system() == HostSystem.OTHER) {
                    remarkOnOtherSystem(subject, components);
                }
                Distinct key = new Distinct(collector, rendered.hash());
                Rendering known = renderings.get(key);
                if (known == null || subject.system().compareTo(known.subject().system()) < 0) {
                    Value config =
                            YamlReader.read(rendered.body(), YamlLimits.defaults())
                                    .getFirst()
                                    .toValue();
                    renderings.put(key, new Rendering(collector, config, components, subject));
                }
            }
        }
    }

    /** The hosts may reject what this collector accepts, such as journald in a Windows fleet. */
    private void remarkOnOtherSystem(Subject subject, List<String> components) {
        components.stream()
                .filter(each -> each.startsWith("receivers::") || each.startsWith("extensions::"))
                .forEach(skipped::add);
        add(
                Finding.info(
                        IssueCode.COLLECTOR_NOT_CHECKED,
                        subject.fleet().meta().origin(),
                        "the configuration is for %s, and the collector ran on %s; run this command there too, to check that its receivers and extensions support that system"
                                .formatted(
                                        subject.agent().attributes().get(OS_TYPE),
                                        LocalPlatform.os())),
                subject);
    }

    private void report(Rendering rendering, List<RenderingValidator.Verdict> verdicts) {
        StandIns.hostSettings(rendering.config()).keySet().stream()
                .flatMap(path -> path.component().stream())
                .forEach(component -> skipped.add(component.toString()));
        for (RenderingValidator.Verdict verdict : verdicts) {
            // By component, because provenance is limited in size.
            String part = verdict.path().prefix(2).toString();
            // After a verdict on anything else, the collector may have stopped early.
            boolean isIsolated =
                    verdict.path().component().isPresent() || part.equals("service::telemetry");
            skipped.addAll(isIsolated ? List.of(part) : rendering.components());
            SettingOrigins origins =
                    new SettingOrigins(
                            snapshot.blueprints(),
                            snapshot.explain(
                                            rendering.subject().fleet(),
                                            rendering.subject().agent(),
                                            Map.of(),
                                            part,
                                            () -> false)
                                    .provenance()
                                    .orElseThrow(),
                            rendering.subject().fleet().meta().at("spec.blueprint"));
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
                    rendering.subject());
        }
    }

    /** A line that several renderings share is reported once. */
    private void add(Finding finding, Subject subject) {
        if (reported.add(finding)) {
            issues.add(subject.judge().apply(finding), subject.context());
        }
    }
}
