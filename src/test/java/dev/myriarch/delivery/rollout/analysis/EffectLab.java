package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A canary, and a host of the next wave, with two pipelines to one exporter. Not thread-safe. */
final class EffectLab {
    static final String PLAIN =
            """
            receivers: {file_log/app: {include: a}, journald: {}}
            exporters: {otlp_http: {}}
            service:
              pipelines:
                logs/app: {receivers: [file_log/app], processors: [], exporters: [otlp_http]}
                logs/system: {receivers: [journald], exporters: [otlp_http]}
            """;
    static final Configs NEW_FILTER = new Configs(PLAIN, PLAIN.replace("[]", "[filter]"));
    static final Configs CHANGED_RECEIVER =
            new Configs(PLAIN, PLAIN.replace("include: a", "include: b"));
    static final ComponentRef APP = new ComponentRef(FlowComponentKind.RECEIVER, "file_log/app");
    static final ComponentRef FILTER = new ComponentRef(FlowComponentKind.PROCESSOR, "filter");
    static final DataFlowRules STRICT = Policies.pausing(PolicySetting.ON_UNDECLARED_EFFECT);

    final WrittenFleet fleet = new WrittenFleet();
    private Analysis latest = Analysis.begin(Instant.EPOCH, List.of());
    private int reports;

    static FlowFigures flow(int app, int system) {
        return flow(app, system, app + system);
    }

    static FlowFigures flow(int app, int system, int sent) {
        return WrittenFleet.flow(Map.of(APP.id(), app, "journald", system), sent, 0);
    }

    /** The filter passes on so many of the application's 100 items. */
    static FlowFigures filtered(int passed, int system) {
        var components = new HashMap<>(flow(100, system, passed + system).components());
        components.put(
                new ComponentSignal(FILTER, FlowSignal.LOGS),
                new ComponentFigures(100, 0, passed, 0, 0, 0));
        return new FlowFigures(components, 100 << 20, 0);
    }

    void declare(ComponentRef component, double factor) {
        fleet.expectations =
                Expectations.of(
                        List.of(DeclaredEffect.ofFactor(component, Optional.empty(), factor)));
    }

    void declare(ComponentRef component, DeclaredEffect.Type type) {
        fleet.expectations =
                Expectations.of(List.of(DeclaredEffect.of(component, Optional.empty(), type)));
    }

    void declare(ComponentRef component, Bounds bounds) {
        fleet.expectations =
                Expectations.of(List.of(DeclaredEffect.of(component, Optional.empty(), bounds)));
    }

    /** Declares the range that the finding proposes. */
    void followAdvice() {
        Matcher entry =
                Pattern.compile("\\{(\\w+): (\\S+), signal: logs, between: \\[(.+), (.+)]}$")
                        .matcher(finding().text());
        assertThat(entry.find()).as(finding().text()).isTrue();
        declare(
                new ComponentRef(
                        FlowComponentKind.parse(entry.group(1)).orElseThrow(), entry.group(2)),
                new Bounds(Double.parseDouble(entry.group(3)), Double.parseDouble(entry.group(4))));
    }

    Analysis analysis() {
        return latest;
    }

    String canary(Configs change, FlowFigures before, FlowFigures after) {
        return canary(change, report -> report < 0 ? before : after, _ -> before);
    }

    /** Runs until the next wave could begin, or a finding is open; returns the {@link #verdict}. */
    String canary(Configs change, IntFunction<FlowFigures> own, IntFunction<FlowFigures> control) {
        WrittenFleet.Host canary = fleet.add(0, TargetStatus.VERIFYING, change, own);
        fleet.add(1, TargetStatus.PENDING, change, control);
        do {
            run(1, 0);
        } while (reports < 20
                && latest.findings().isEmpty()
                && (canary.status != TargetStatus.SUCCEEDED || latest.progress().pending() > 0));
        return verdict();
    }

    /** Another host gets the change now. */
    String laterWave(Configs change, FlowFigures before, FlowFigures after) {
        start(change, report -> report < 0 ? before : after);
        return run(5, 1);
    }

    /** A host of the second wave gets the change now, at its report 0. */
    void start(Configs change, IntFunction<FlowFigures> figures) {
        int start = reports;
        fleet.add(1, TargetStatus.VERIFYING, change, report -> figures.apply(report - start))
                        .startsAt =
                start;
    }

    /** Reports arrive, and no round runs. */
    void skip(int count) {
        reports += count;
    }

    String run(int rounds, int wave) {
        for (int round = 0; round < rounds; round++) {
            latest = fleet.round(++reports, wave);
        }
        return verdict();
    }

    /** The IDs of the findings, or else {@code passed} or {@code unproven}. */
    private String verdict() {
        if (latest.findings().isEmpty()) {
            return latest.unproven().isEmpty() && Analyzer.hasProvenPart(latest)
                    ? "passed"
                    : "unproven";
        }
        return latest.findings().stream()
                .map(each -> each.subject().id())
                .collect(Collectors.joining(" "));
    }

    CheckFinding finding() {
        return latest.findings().getFirst();
    }
}
