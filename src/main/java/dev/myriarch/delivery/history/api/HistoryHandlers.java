package dev.myriarch.delivery.history.api;

import dev.myriarch.delivery.history.CommitFinder;
import dev.myriarch.delivery.history.HistoryEntry;
import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.MissingMasking;
import dev.myriarch.delivery.history.RevisionStatus;
import dev.myriarch.delivery.history.StatusWarning;
import dev.myriarch.delivery.history.StatusWarnings;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.api.RolloutHandlers;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.FleetHistoryDto;
import dev.myriarch.platform.gen.FleetHistoryOverviewDto;
import dev.myriarch.platform.gen.FleetHistoryRowDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.RevisionLookupDto;
import dev.myriarch.platform.gen.RevisionStatusDto;
import dev.myriarch.platform.gen.RevisionTitleDto;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the stored histories of fleets. Thread-safe. */
public record HistoryHandlers(
        HistoryReader reader,
        RolloutStore rollouts,
        PromotionStore promotions,
        RolloutHandlers rolloutHandlers,
        MissingMasking masking,
        StatusWarnings warnings) {
    private static final Pattern HASH = Pattern.compile("[0-9a-z-]{4,100}");

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_FLEET_HISTORY, this::list, Operation.GET_FLEET_HISTORY, this::get);
    }

    /** By visible fleet. */
    public Map<String, RevisionStatusDto> ofFleets(FleetScope scope) {
        HistoryReader.View view = reader.read();
        Function<String, List<StatusWarning>> warned =
                warnings.ofFleets(view, scope, warnings.ofServer());
        return view.fleets().stream()
                .map(Fleet::name)
                .filter(scope::sees)
                .collect(
                        Collectors.toMap(
                                name -> name,
                                name ->
                                        HistoryBodies.of(view, name, scope)
                                                .status(
                                                        view.status(name),
                                                        masking.of(view, name),
                                                        warned.apply(name),
                                                        view.holdsOf(name))));
    }

    public Map<AgentId, RevisionStatusDto> ofAgents(List<Agent> agents, FleetScope scope) {
        HistoryReader.View view = reader.read();
        Map<AgentId, RevisionStatus> statuses = reader.ofAgents(view, agents);
        List<StatusWarning> ofServer = statuses.isEmpty() ? List.of() : warnings.ofServer();
        Map<AgentId, RevisionStatusDto> bodies = new HashMap<>();
        for (Agent agent : agents) {
            RevisionStatus status = statuses.get(agent.id());
            String fleet = agent.assignment().fleet().orElse("");
            if (status != null && scope.sees(fleet)) {
                bodies.put(
                        agent.id(),
                        HistoryBodies.of(view, fleet, scope)
                                .status(status, List.of(), ofServer, List.of()));
            }
        }
        return bodies;
    }

    private ApiResponse list(ApiRequest request) {
        FleetScope scope = request.required(Principal.class).fleets();
        HistoryReader.View view = reader.read();
        List<Fleet> fleets =
                view.fleets().stream().filter(each -> scope.sees(each.name())).toList();
        // A hotfix shows in the column of the commit that it brings.
        Map<String, HistoryEntry> latest = new LinkedHashMap<>();
        fleets.stream()
                .flatMap(each -> view.of(each.name()).entries().stream())
                .filter(each -> !each.isHotfix())
                .sorted(
                        Comparator.comparingLong((HistoryEntry each) -> each.source().position())
                                .reversed())
                .forEachOrdered(each -> latest.putIfAbsent(each.revision(), each));
        List<RevisionTitleDto> columns =
                latest.values().stream()
                        .limit(request.required(Query.class).integer("limit"))
                        .map(each -> HistoryBodies.title(each, scope))
                        .toList();
        List<StatusWarning> ofServer = warnings.ofServer();
        Function<String, List<StatusWarning>> warned = warnings.ofFleets(view, scope, ofServer);
        List<FleetHistoryRowDto> rows = new ArrayList<>();
        for (Fleet fleet : fleets) {
            HistoryBodies bodies = HistoryBodies.of(view, fleet.name(), scope);
            Map<String, HistoryEntry> own = new HashMap<>();
            view.of(fleet.name()).entries().forEach(each -> own.put(each.revision(), each));
            rows.add(
                    new FleetHistoryRowDto(
                            fleet.name(),
                            fleet.upstreams(),
                            bodies.status(
                                    view.status(fleet.name()),
                                    masking.of(view, fleet.name()),
                                    warned.apply(fleet.name()),
                                    view.holdsOf(fleet.name())),
                            columns.stream()
                                    .flatMap(each -> Stream.ofNullable(own.get(each.revision())))
                                    .map(bodies.entryMapper())
                                    .toList()));
        }
        return ApiResponse.json(
                new FleetHistoryOverviewDto(columns, rows, HistoryBodies.warnings(ofServer))
                        .toValue());
    }

    private ApiResponse get(ApiRequest request) {
        FleetScope scope = request.required(Principal.class).fleets();
        String fleet = request.path("name");
        HistoryReader.View view = reader.reload();
        if (!scope.sees(fleet) || view.fleet(fleet).isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.NOT_FOUND, "the active revision has no fleet " + fleet);
        }
        HistoryBodies bodies = HistoryBodies.of(view, fleet, scope);
        Optional<RevisionLookupDto> lookup =
                request.required(Query.class)
                        .text("revision")
                        .map(hash ->
                                new CommitFinder(reader, rollouts, promotions)
                                        .find(view, fleet, prefix(hash)))
                        .map(found ->
                                bodies.lookup(
                                        found,
                                        found.entry()
                                                .map(each -> carriers(each, scope))
                                                .orElse(List.of())));
        List<StatusWarning> warned =
                warnings.ofFleets(view, scope, warnings.ofServer()).apply(fleet);
        return ApiResponse.json(
                new FleetHistoryDto(
                                fleet,
                                bodies.status(
                                        view.status(fleet),
                                        masking.of(view, fleet),
                                        warned,
                                        view.holdsOf(fleet)),
                                view.of(fleet).listed().reversed().stream()
                                        .map(bodies.entryMapper())
                                        .toList(),
                                lookup)
                        .toValue());
    }

    private static String prefix(String hash) {
        String prefix = hash.toLowerCase(Locale.ROOT);
        if (!HASH.matcher(prefix).matches()) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "revision must be a commit hash, or at least its first four characters");
        }
        return prefix;
    }

    private List<RolloutSummaryDto> carriers(HistoryEntry entry, FleetScope scope) {
        return rolloutHandlers.summaries(
                entry.status().rollouts().stream()
                        .flatMap(id -> rollouts.find(id).stream())
                        .filter(each ->
                                scope.sees(each.change().fleet())
                                        && (each.change().kind() != RolloutKind.VERSION
                                                || entry.kinds().size() == 1))
                        .toList(),
                scope);
    }
}
