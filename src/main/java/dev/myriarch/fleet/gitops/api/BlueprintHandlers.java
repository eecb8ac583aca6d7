package dev.myriarch.fleet.gitops.api;

import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.BlueprintDetailDto;
import dev.myriarch.platform.gen.BlueprintSummaryListDto;
import dev.myriarch.platform.gen.InventoryEntryDto;
import dev.myriarch.platform.gen.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What configurations are made of: blueprints, and what is known of hosts. Thread-safe. */
public final class BlueprintHandlers {
    private final Supplier<Optional<Snapshot>> active;
    private final Supplier<List<Issue>> issues;

    /**
     * @param active the snapshot that rules now
     * @param issues of the newest revision
     */
    public BlueprintHandlers(Supplier<Optional<Snapshot>> active, Supplier<List<Issue>> issues) {
        this.active = active;
        this.issues = issues;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_BLUEPRINTS,
                this::list,
                Operation.GET_BLUEPRINT,
                this::get,
                Operation.LIST_INVENTORY,
                this::inventory);
    }

    private Optional<VisibleBlueprints> visible(ApiRequest request) {
        return active.get()
                .map(snapshot ->
                        new VisibleBlueprints(
                                snapshot, request.required(Principal.class).fleets()));
    }

    private ApiResponse list(ApiRequest request) {
        Optional<VisibleBlueprints> visible = visible(request);
        return request.unlessKnown(
                List.of(visible.map(VisibleBlueprints::basis)),
                () ->
                        ApiResponse.json(
                                new BlueprintSummaryListDto(
                                                visible.stream()
                                                        .flatMap(each ->
                                                                each.all().stream()
                                                                        .map(blueprint ->
                                                                                BlueprintBodies
                                                                                        .blueprint(
                                                                                                each,
                                                                                                blueprint)))
                                                        .toList())
                                        .toValue()));
    }

    private ApiResponse get(ApiRequest request) {
        String name = request.path("name");
        VisibleBlueprints visible = visible(request).orElseThrow(() -> notFound(name, List.of()));
        BlueprintObject found =
                visible.find(name)
                        .orElseThrow(() ->
                                notFound(
                                        name,
                                        visible.all().stream()
                                                .map(BlueprintObject::name)
                                                .toList()));
        List<Issue> wrong =
                issues.get().stream()
                        .filter(issue ->
                                issue.object().equals(found.meta().key())
                                        && issue.severity() != Issue.Severity.INFO)
                        .map(issue -> visible.fleets().seesAll() ? issue : issue.withoutSample())
                        .toList();
        return request.unlessKnown(
                List.of(visible.basis(), name, wrong),
                () -> ApiResponse.json(detail(visible, found, wrong).toValue()));
    }

    private static BlueprintDetailDto detail(
            VisibleBlueprints visible, BlueprintObject blueprint, List<Issue> issues) {
        Snapshot snapshot = visible.snapshot();
        Optional<Chain> chain = snapshot.blueprints().chain(blueprint.name());
        return BlueprintDetailDto.withBlueprint(BlueprintBodies.blueprint(visible, blueprint))
                .yaml(BlueprintBodies.yaml(snapshot, blueprint))
                .chain(chain.map(each -> BlueprintBodies.layers(snapshot, each)).orElse(List.of()))
                .parameters(
                        chain.map(each -> BlueprintBodies.parameters(snapshot, each))
                                .orElse(List.of()))
                .usedBy(visible.fleetsBelow(blueprint.name()))
                .issues(issues.stream().map(GitopsBodies::issue).toList());
    }

    private ApiResponse inventory(ApiRequest request) {
        Optional<Snapshot> snapshot = active.get();
        return request.unlessKnown(
                List.of(snapshot.map(Snapshot::revision)), () -> entryList(snapshot));
    }

    /**
     * Serializes entry by entry: a tree of 100,000 entries takes many times the memory of its JSON.
     */
    private static ApiResponse entryList(Optional<Snapshot> snapshot) {
        String json =
                snapshot.stream()
                        .flatMap(BlueprintHandlers::entries)
                        .map(entry -> Json.write(entry.toValue()))
                        .collect(Collectors.joining(",", "{\"items\":[", "]}"));
        return ApiResponse.text("application/json", json);
    }

    private static Stream<InventoryEntryDto> entries(Snapshot snapshot) {
        return snapshot.inventories().stream()
                .flatMap(inventory ->
                        inventory.entries().stream()
                                .map(entry -> BlueprintBodies.entry(snapshot, inventory, entry)));
    }

    private static MyriarchException notFound(String name, List<String> known) {
        return new MyriarchException(
                ErrorCode.NOT_FOUND,
                "the active revision has no blueprint " + name + Nearest.hint(name, known));
    }
}
