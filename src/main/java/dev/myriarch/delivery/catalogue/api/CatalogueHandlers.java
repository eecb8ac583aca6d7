package dev.myriarch.delivery.catalogue.api;

import dev.myriarch.delivery.catalogue.Addition;
import dev.myriarch.delivery.catalogue.AdditionRequest;
import dev.myriarch.delivery.catalogue.CatalogueBodies;
import dev.myriarch.delivery.catalogue.ChartValues;
import dev.myriarch.delivery.catalogue.PlannedAddition;
import dev.myriarch.delivery.preview.RenderLimiter;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.blueprint.render.RenderRequest.AgentContext;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.api.GitopsBodies;
import dev.myriarch.fleet.gitops.api.VisibleBlueprints;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.CataloguePreviewDto;
import dev.myriarch.platform.gen.CataloguePreviewRequestDto;
import dev.myriarch.platform.gen.GitOpsIssueDto;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Lists the catalogue, and previews an entry in a fleet without storing anything. Thread-safe. */
public final class CatalogueHandlers {
    private final Supplier<Optional<Snapshot>> active;
    private final BiFunction<Snapshot, String, Optional<AgentContext>> members;
    private final RenderLimiter limiter;
    private final SecretRedactor redactor;

    /**
     * @param members finds a typical agent of a fleet
     */
    public CatalogueHandlers(
            Supplier<Optional<Snapshot>> active,
            BiFunction<Snapshot, String, Optional<AgentContext>> members,
            RenderLimiter limiter,
            SecretRedactor redactor) {
        this.active = active;
        this.members = members;
        this.limiter = limiter;
        this.redactor = redactor.withoutKey();
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_CATALOGUE,
                _ -> ApiResponse.json(CatalogueBodies.list(Catalogue.bundled().entries())),
                Operation.PREVIEW_CATALOGUE_ENTRY,
                this::preview);
    }

    private ApiResponse preview(ApiRequest request) throws IOException {
        CataloguePreviewRequestDto body = CataloguePreviewRequestDto.read(request.json());
        CatalogueEntry entry = Catalogue.bundled().entry(request.path("name"));
        FleetScope scope = request.required(Principal.class).fleets();
        Snapshot snapshot = active.get().orElseThrow(CatalogueHandlers::noFleet);
        Fleet fleet =
                snapshot.fleet(body.fleet())
                        .filter(found -> scope.sees(found.name()))
                        .orElseThrow(CatalogueHandlers::noFleet);
        AdditionRequest wanted =
                new AdditionRequest(
                                entry,
                                fleet.blueprint(),
                                new InstanceName(body.name().orElse(entry.name())),
                                body.parameters().orElse(Map.of()),
                                body.pipelines().orElse(List.of()))
                        .orSuccessor()
                        .fittedTo(snapshot);
        if (body.asStep().orElse(false) && !StepEntries.isStep(wanted.entry())) {
            throw new MyriarchException(
                    ErrorCode.VALIDATION_FAILED, StepEntries.bundled().notFound(entry.name()));
        }
        VisibleBlueprints visible = new VisibleBlueprints(snapshot, scope);
        Optional<AgentContext> member = members.apply(snapshot, fleet.name());
        return limiter.take(timedOut ->
                ApiResponse.json(preview(visible, fleet, wanted, member, timedOut).toValue()));
    }

    private CataloguePreviewDto preview(
            VisibleBlueprints visible,
            Fleet fleet,
            AdditionRequest wanted,
            Optional<AgentContext> member,
            BooleanSupplier timedOut) {
        Snapshot snapshot = visible.snapshot();
        PlannedAddition addition = PlannedAddition.plan(snapshot, wanted);
        // Without members, a new host that has the attributes which the selector requires.
        AgentContext agent =
                member.orElseGet(() ->
                        snapshot.hypothetical(
                                fleet.match().selector().matchAttributes(),
                                Map.of(),
                                Optional.empty()));
        RenderResult before = snapshot.render(fleet, agent, timedOut::getAsBoolean);
        RenderResult after =
                addition.applyTo(snapshot).render(fleet, agent, timedOut::getAsBoolean);
        List<Finding> known =
                before instanceof RenderResult.Rendered old ? old.warnings() : List.of();
        List<Finding> findings =
                switch (after) {
                    case RenderResult.Rendered rendered -> rendered.warnings();
                    case RenderResult.Failed failed -> failed.findings();
                };
        return CataloguePreviewDto.withCommand(wanted.command())
                .blueprint(wanted.blueprint())
                .file(addition.target().meta().origin().file())
                .fleets(visible.fleetsBelow(wanted.blueprint()))
                .pipelines(addition.pipelines())
                .needs(CatalogueBodies.entry(wanted.entry(), wanted.name()).needs())
                .helmValues(ChartValues.of(snapshot, wanted))
                .notes(addition.notes())
                .yaml(addition.yaml())
                .host(member.map(found -> found.attributes().getOrDefault("host.name", found.id())))
                .diff(text(after).map(text -> LineDiff.hunks(text(before).orElse(""), text)))
                .issues(
                        findings.stream()
                                .filter(finding -> !known.contains(finding))
                                .map(CatalogueHandlers::issue)
                                .toList());
    }

    private Optional<String> text(RenderResult result) {
        return result instanceof RenderResult.Rendered rendered
                ? Optional.of(
                        redactor.redactConfig(new String(rendered.body(), StandardCharsets.UTF_8)))
                : Optional.empty();
    }

    /** The added lines are in no file yet, so their issues have no position. */
    private static GitOpsIssueDto issue(Finding finding) {
        Origin origin =
                finding.origin().file().equals(Addition.FILE) ? Origin.NONE : finding.origin();
        return GitopsBodies.issue(
                Issue.of(
                        new Finding(
                                finding.code(), finding.severity(), finding.message(), origin)));
    }

    private static MyriarchException noFleet() {
        return new MyriarchException(ErrorCode.NOT_FOUND, "the active revision has no such fleet");
    }
}
