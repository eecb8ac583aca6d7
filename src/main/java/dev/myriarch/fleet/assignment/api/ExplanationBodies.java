package dev.myriarch.fleet.assignment.api;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.AgentExplanation;
import dev.myriarch.fleet.assignment.RevisionChoice;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.ParameterValue;
import dev.myriarch.fleet.blueprint.render.Explanation;
import dev.myriarch.fleet.blueprint.render.Provenance;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.api.GitopsBodies;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.gen.AgentExplanationDto;
import dev.myriarch.platform.gen.ConfigLayerDto;
import dev.myriarch.platform.gen.ConfigParameterDto;
import dev.myriarch.platform.gen.ConfigRemovalDto;
import dev.myriarch.platform.gen.ConfigReplacedDto;
import dev.myriarch.platform.gen.ConfigValueDto;
import dev.myriarch.platform.gen.GitOpsIssueDto;
import dev.myriarch.platform.gen.RevisionChoiceDto;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Turns explanations into bodies of the API. */
public final class ExplanationBodies {
    private static final Provenance NOTHING =
            new Provenance(List.of(), List.of(), List.of(), List.of(), false);

    private ExplanationBodies() {}

    static AgentExplanationDto explanation(AgentExplanation explanation, Optional<String> cause) {
        Provenance provenance =
                explanation.rendering().flatMap(Explanation::provenance).orElse(NOTHING);
        Optional<RenderResult> result = explanation.rendering().map(Explanation::result);
        return AgentExplanationDto.withRevision(explanation.revision())
                .fleet(explanation.fleet().map(Fleet::name))
                .blueprint(explanation.fleet().map(Fleet::blueprint))
                .hash(result.flatMap(ExplanationBodies::hash))
                .reason(reason(explanation, result))
                .cause(cause.orElse(""))
                .labels(explanation.labels())
                .fleets(explanation.verdicts().stream().map(GitopsBodies::verdict).toList())
                .layers(provenance.layers().stream().map(ExplanationBodies::layer).toList())
                .parameters(
                        provenance.parameters().stream().map(ExplanationBodies::parameter).toList())
                .values(provenance.leaves().stream().map(ExplanationBodies::value).toList())
                .removals(provenance.removals().stream().map(ExplanationBodies::removal).toList())
                .unchecked(result.map(ExplanationBodies::unchecked).orElse(List.of()))
                .issues(result.map(ExplanationBodies::issues).orElse(List.of()))
                .truncated(provenance.truncated());
    }

    public static RevisionChoiceDto choice(
            RevisionChoice choice, Agent agent, boolean awaitsRollout) {
        return new RevisionChoiceDto(
                choice.source().name().toLowerCase(Locale.ROOT),
                choice.revision(),
                choice.message(agent.assignment().desired().isPresent(), awaitsRollout));
    }

    private static Optional<String> hash(RenderResult result) {
        return switch (result) {
            case RenderResult.Rendered rendered ->
                    Optional.of(rendered.hash()).map(ConfigHash::hex);
            case RenderResult.Failed _ -> Optional.empty();
        };
    }

    private static String reason(AgentExplanation explanation, Optional<RenderResult> result) {
        return result.orElse(null) instanceof RenderResult.Failed failed
                ? failed.summary()
                : explanation.reason();
    }

    private static List<String> unchecked(RenderResult result) {
        return result instanceof RenderResult.Rendered rendered ? rendered.unchecked() : List.of();
    }

    private static List<GitOpsIssueDto> issues(RenderResult result) {
        List<Finding> findings =
                switch (result) {
                    case RenderResult.Rendered rendered -> rendered.warnings();
                    case RenderResult.Failed(List<Finding> all) -> all;
                };
        return findings.stream().map(Issue::of).map(GitopsBodies::issue).toList();
    }

    private static ConfigLayerDto layer(Provenance.Layer layer) {
        return new ConfigLayerDto(
                layer.name(),
                layer.origin().file(),
                layer.origin().line(),
                layer.condition().parameters());
    }

    private static ConfigParameterDto parameter(Provenance.ParameterUse use) {
        return ConfigParameterDto.withName(use.name())
                .type(use.type().text())
                .value(use.value())
                .source(use.source().map(ParameterValue.Source::text))
                .attribute(use.attribute())
                .file(use.origin().file())
                .line(use.origin().line());
    }

    private static ConfigValueDto value(Provenance.Leaf leaf) {
        return ConfigValueDto.withPath(leaf.path())
                .value(leaf.value())
                .layer(leaf.layer())
                .file(leaf.origin().file())
                .line(leaf.origin().line())
                .column(leaf.origin().column())
                .parameters(leaf.reads().parameters())
                .attributes(leaf.reads().attributes())
                .replaced(
                        leaf.replaced().stream()
                                .map(each ->
                                        new ConfigReplacedDto(
                                                each.layer(),
                                                each.origin().file(),
                                                each.origin().line()))
                                .toList());
    }

    private static ConfigRemovalDto removal(Provenance.Removal removal) {
        return new ConfigRemovalDto(
                removal.path(), removal.layer(), removal.origin().file(), removal.origin().line());
    }
}
