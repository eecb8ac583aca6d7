package dev.myriarch.delivery.preview.api;

import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.render.Explanation;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.api.GitopsBodies;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.platform.gen.GitOpsIssueDto;
import dev.myriarch.platform.gen.RenderResponseDto;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns renderings that somebody looks at into bodies of the API. */
public final class RenderingBodies {
    private final SecretRedactor redactor;

    public RenderingBodies(SecretRedactor redactor) {
        this.redactor = redactor.withoutKey();
    }

    RenderResponseDto rendering(String blueprint, Optional<Fleet> fleet, Explanation rendering) {
        return switch (rendering.result()) {
            case RenderResult.Failed(List<Finding> findings) -> {
                if (findings.stream()
                        .anyMatch(each -> each.code() == IssueCode.TIME_BUDGET_EXCEEDED)) {
                    throw new MyriarchException(
                            ErrorCode.VALIDATION_FAILED,
                            "rendering timed out; simplify the templates");
                }
                yield RenderResponseDto.withBlueprint(blueprint)
                        .fleet(fleet.map(Fleet::name))
                        .layers(List.of())
                        .parameters(Value.emptyMapping())
                        .parameterSources(Map.of())
                        .hash(Optional.empty())
                        .body("")
                        .issues(issues(findings));
            }
            case RenderResult.Rendered rendered ->
                    RenderResponseDto.withBlueprint(blueprint)
                            .fleet(fleet.map(Fleet::name))
                            .layers(rendered.layers())
                            .parameters(
                                    redactor.redactTree(rendering.parameters())
                                                    instanceof Value.Mapping parameters
                                            ? parameters
                                            : Value.emptyMapping())
                            .parameterSources(rendered.sourceTexts())
                            .hash(Optional.of(rendered.hash().hex()))
                            .body(
                                    redactor.redactConfig(
                                            new String(rendered.body(), StandardCharsets.UTF_8)))
                            .issues(issues(rendered.warnings()));
        };
    }

    private static List<GitOpsIssueDto> issues(List<Finding> findings) {
        return findings.stream().map(Issue::of).map(GitopsBodies::issue).toList();
    }
}
