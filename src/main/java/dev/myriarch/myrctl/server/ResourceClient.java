package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.myrctl.remote.RolloutPages;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.view.AgentDetailView;
import dev.myriarch.platform.gen.view.AgentSummaryPageView;
import dev.myriarch.platform.gen.view.AgentSummaryView;
import dev.myriarch.platform.gen.view.ApiTokenView;
import dev.myriarch.platform.gen.view.BlueprintDetailView;
import dev.myriarch.platform.gen.view.Call;
import dev.myriarch.platform.gen.view.CommitDetailView;
import dev.myriarch.platform.gen.view.FleetDetailView;
import dev.myriarch.platform.gen.view.ReleaseSourceView;
import dev.myriarch.platform.gen.view.ReleaseSummaryPageView;
import dev.myriarch.platform.gen.view.RolloutSummaryView;
import dev.myriarch.platform.gen.view.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the items of a kind from a server: a list across pages, or one by its name. */
record ResourceClient(RestClient server, ResourceTable kind) {
    /** Makes an unknown key in a search of agents an error instead of a warning. */
    static final Parameter STRICT = new Parameter("strict", "true");

    private static final int MAX_PAGE_SIZE = 500;

    /**
     * @param total how many match, also beyond the limit
     * @param warnings of the server about the search
     */
    record Found(List<Value> items, long total, List<String> warnings) {
        <T> List<T> as(Function<Value, T> view) {
            return items.stream().map(view).toList();
        }
    }

    /**
     * @param detail all that the server returns about it
     * @param summary as a list has it
     */
    record Item(Value detail, Value summary) {}

    Found list(List<Parameter> filters, int limit) {
        if (!accepts("offset")) {
            List<Value> items = items(server.get(kind.operation(), Map.of(), filters));
            return new Found(
                    items.subList(0, Math.min(limit, items.size())), items.size(), List.of());
        }
        List<Value> items = new ArrayList<>();
        List<String> warnings = List.of();
        while (true) {
            List<Parameter> query = new ArrayList<>(filters);
            query.add(
                    new Parameter(
                            "limit",
                            String.valueOf(Math.min(MAX_PAGE_SIZE, limit - items.size()))));
            // With an offset, an item that is created meanwhile would shift the next page.
            query.add(
                    accepts("after") && !items.isEmpty()
                            ? new Parameter("after", cursor(kind.operation(), items.getLast()))
                            : new Parameter("offset", String.valueOf(items.size())));
            Value page =
                    kind == ResourceTable.ROLLOUTS
                            ? RolloutPages.get(server, query).raw()
                            : server.get(kind.operation(), Map.of(), query);
            List<Value> found = items(page);
            if (items.isEmpty()) {
                // Only the first page counts the unsearched collectors.
                warnings = warnings(page);
            }
            items.addAll(found);
            long total = envelope(page).total();
            if (found.isEmpty() || items.size() >= Math.min(limit, total)) {
                return new Found(items, total, warnings);
            }
        }
    }

    /** The page of agents has every field that the pages of the kinds share. */
    private static AgentSummaryPageView envelope(Value page) {
        return new AgentSummaryPageView(page);
    }

    static List<Value> items(Value page) {
        return envelope(page).items().stream().map(View::raw).toList();
    }

    private static List<String> warnings(Value page) {
        List<String> warnings = new ArrayList<>(envelope(page).warnings());
        long unsearched = envelope(page).unsearched();
        if (unsearched > 0) {
            warnings.add(
                    "did not search the components of %s that Git does not configure"
                            .formatted(Plural.of(unsearched, "collector")));
        }
        releaseSourceWarning(new ReleaseSummaryPageView(page).source()).ifPresent(warnings::add);
        return warnings;
    }

    /** Only a page of releases has a source. */
    private static Optional<String> releaseSourceWarning(ReleaseSourceView source) {
        if (source.isPresent() && !source.enabled()) {
            return Optional.of("the server does not check for releases: releases.enabled is false");
        }
        return Optional.of(source.problem())
                .filter(cause -> !cause.isEmpty())
                .map(cause ->
                        "the server's last release check failed, so releases can be missing: %s; \"myrctl release refresh\" retries it"
                                .formatted(cause));
    }

    /** The value of {@code after} that continues a list behind this item. */
    static String cursor(Operation list, Value last) {
        var agent = new AgentSummaryView(last);
        return list == Operation.LIST_AGENTS
                ? agent.hostname() + "/" + agent.id()
                : new RolloutSummaryView(last).id();
    }

    private boolean accepts(String parameter) {
        return kind.operation().query().stream().anyMatch(each -> each.name().equals(parameter));
    }

    Item get(String name) {
        return switch (kind) {
            case AGENTS -> {
                AgentDetailView agent =
                        read(AgentDetailView.GET_AGENT, "id", AgentIdResolver.id(server, name));
                yield new Item(agent.raw(), agent.summary().raw());
            }
            case HOSTS -> whole(host(name));
            case BLUEPRINTS -> {
                BlueprintDetailView blueprint =
                        read(BlueprintDetailView.GET_BLUEPRINT, "name", name);
                yield new Item(blueprint.raw(), blueprint.blueprint().raw());
            }
            case COMMITS -> {
                CommitDetailView commit = read(CommitDetailView.GET_COMMIT, "sha", name);
                yield new Item(commit.raw(), commit.commit().raw());
            }
            case FLEETS -> whole(read(FleetDetailView.GET_FLEET, "name", name).raw());
            case ROLLOUTS -> whole(RolloutResolver.find(server, name).raw());
            case RELEASES,
                    CHANNELS,
                    HOST_SECRETS,
                    HOST_CREDENTIALS,
                    API_TOKENS,
                    ENROLLMENT_TOKENS ->
                    whole(fromList(name));
        };
    }

    private Value host(String name) {
        Parameter search = new Parameter("q", "id=" + AgentIdResolver.id(server, name));
        return list(List.of(search), 1).items().stream()
                .findFirst()
                .orElseThrow(() ->
                        CommandException.negative(
                                "\"%s\" is no managed collector; \"myrctl get hosts\" lists them"
                                        .formatted(name)));
    }

    private static Item whole(Value value) {
        return new Item(value, value);
    }

    private <T extends View> T read(Call<T> call, String key, String value) {
        return server.get(call, Map.of(key, value), List.of());
    }

    /** Revoked tokens keep their name, so a valid one is preferred. */
    private Value fromList(String name) {
        Found found = list(List.of(), Integer.MAX_VALUE);
        return found.items().stream()
                .filter(item ->
                        kind.nameOf(item).equals(name) || new ApiTokenView(item).id().equals(name))
                .min(Comparator.comparing(item -> !new ApiTokenView(item).revokedAt().isEmpty()))
                .orElseThrow(() ->
                        CommandException.negative(
                                "there is no %s \"%s\"; \"myrctl get %s\" lists them%s"
                                        .formatted(
                                                kind.singular(),
                                                name,
                                                kind.text(),
                                                found.warnings().stream()
                                                        .map(warning ->
                                                                "; " + OutputText.plain(warning))
                                                        .collect(Collectors.joining()))));
    }
}
