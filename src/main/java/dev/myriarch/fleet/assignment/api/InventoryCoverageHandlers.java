package dev.myriarch.fleet.assignment.api;

import dev.myriarch.fleet.assignment.InventoryScan;
import dev.myriarch.fleet.gitops.api.GitopsBodies;
import dev.myriarch.fleet.gitops.model.InventoryCoverage;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.gen.InventoryCoverageDto;
import dev.myriarch.platform.gen.InventoryFindingsDto;
import dev.myriarch.platform.gen.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The endpoint that lists inventory entries without a matching agent. Thread-safe. */
public final class InventoryCoverageHandlers {
    private final Supplier<Optional<Snapshot>> active;
    private final InventoryScan scan;

    public InventoryCoverageHandlers(Supplier<Optional<Snapshot>> active, InventoryScan scan) {
        this.active = active;
        this.scan = scan;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(Operation.GET_INVENTORY_COVERAGE, _ -> coverage());
    }

    private ApiResponse coverage() {
        InventoryScan.Result result =
                scan.of(active.get().orElseGet(() -> new Snapshot("", List.of())));
        InventoryCoverage coverage = result.coverage();
        return ApiResponse.json(
                InventoryCoverageDto.withRevision(result.revision())
                        .checkedAt(result.startedAt())
                        .entryCount(coverage.entries())
                        .agents(coverage.agents())
                        .nearMisses(findings(coverage.nearMisses()))
                        .unmatched(findings(coverage.unmatched()))
                        .toValue());
    }

    private static InventoryFindingsDto findings(InventoryCoverage.Findings findings) {
        return new InventoryFindingsDto(
                findings.count(), findings.examples().stream().map(GitopsBodies::issue).toList());
    }
}
