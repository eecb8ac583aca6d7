package dev.myriarch.myrctl.server;

import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.myrctl.remote.RolloutPages;
import dev.myriarch.myrctl.view.RolloutDescription;
import dev.myriarch.myrctl.view.ShortId;
import dev.myriarch.platform.gen.view.RolloutSummaryView;
import dev.myriarch.platform.gen.view.RolloutView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the rollout that an argument names. */
final class RolloutResolver {
    static final String HELP = "Fleet name, for its latest rollout, or a full or short rollout ID.";

    /** The API has no lookup by short ID, so the latest rollouts are searched. */
    private static final int MAX_SEARCHED = 2_000;

    private RolloutResolver() {}

    /** A rollout by its ID, the latest one of a fleet, or one by its short ID. */
    static RolloutView find(RestClient server, String name) {
        if (ShortId.isFull(name)) {
            return server.get(RolloutView.GET_ROLLOUT, Map.of("id", name));
        }
        return newest(server, name)
                .or(() -> byShortId(server, name))
                .orElseThrow(() ->
                        CommandException.negative(
                                ShortId.isAbbreviation(name)
                                        ? "none of the latest %d rollouts has the ID \"%s\"; \"myrctl get rollouts -o name\" lists the full IDs"
                                                .formatted(MAX_SEARCHED, name)
                                        : "there is no rollout for fleet \"%s\"; \"myrctl get fleets\" lists the fleets"
                                                .formatted(name)));
    }

    private static Optional<RolloutView> byShortId(RestClient server, String given) {
        if (!ShortId.isAbbreviation(given)) {
            return Optional.empty();
        }
        List<RolloutSummaryView> matches =
                new ResourceClient(server, ResourceTable.ROLLOUTS)
                        .list(List.of(), MAX_SEARCHED).as(RolloutSummaryView::new).stream()
                                .filter(each -> ShortId.abbreviates(given, each.id()))
                                .toList();
        if (matches.size() > 1) {
            throw CommandException.trouble(
                    "%d rollouts match \"%s\", so give a full ID: %s"
                            .formatted(
                                    matches.size(),
                                    given,
                                    matches.stream()
                                            .limit(10)
                                            .map(RolloutResolver::distinctly)
                                            .collect(Collectors.joining(", "))));
        }
        return matches.stream().findFirst().map(item -> find(server, item.id()));
    }

    /**
     * The rollout that an action is meant for: the one of the fleet that is not over. There can be
     * one of each kind; an action must not reach the wrong one.
     */
    static RolloutView toControl(RestClient server, String name) {
        List<RolloutSummaryView> live =
                ShortId.isFull(name)
                        ? List.of()
                        : listed(server, name, new Parameter("active", "true"));
        if (live.size() > 1) {
            throw CommandException.trouble(
                    "the fleet \"%s\" has %d rollouts under way, so name one by its id: %s"
                            .formatted(
                                    name,
                                    live.size(),
                                    live.stream()
                                            .map(RolloutResolver::distinctly)
                                            .collect(Collectors.joining(", "))));
        }
        return find(server, live.isEmpty() ? name : live.getFirst().id());
    }

    private static String distinctly(RolloutSummaryView rollout) {
        return "%s (%s, %s)"
                .formatted(rollout.id(), RolloutDescription.kind(rollout), rollout.status());
    }

    static Optional<RolloutView> newest(RestClient server, String fleet, Parameter... filters) {
        return listed(server, fleet, filters).stream()
                .findFirst()
                .map(item -> find(server, item.id()));
    }

    private static List<RolloutSummaryView> listed(
            RestClient server, String fleet, Parameter... filters) {
        List<Parameter> query = new ArrayList<>(List.of(filters));
        query.add(new Parameter("fleet", fleet));
        query.add(new Parameter("limit", "10"));
        return RolloutPages.get(server, query).items();
    }
}
