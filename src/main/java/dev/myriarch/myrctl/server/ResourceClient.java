package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LegacyTexts;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.myrctl.remote.RolloutPages;
import dev.myriarch.platform.gen.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    record Found(List<Value> items, long total, List<String> warnings) {}

    /**
     * @param detail all that the server returns about it
     * @param summary as a list has it
     */
    record Item(Value detail, Value summary) {}

    Found list(List<Parameter> filters, int limit) {
        try {
            return pages(filters, limit);
        } catch (RemoteException e) {
            if (!filters.contains(STRICT)
                    || !LegacyTexts.isUnknownParameter(String.valueOf(e.getMessage()))) {
                throw e;
            }
            // The server of an earlier release has only one kind of search.
            return pages(filters.stream().filter(each -> !each.equals(STRICT)).toList(), limit);
        }
    }

    private Found pages(List<Parameter> filters, int limit) {
        if (!accepts("offset")) {
            List<Value> items =
                    ResponseFields.list(server.get(kind.operation(), Map.of(), filters), "items");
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
                            ? RolloutPages.get(server, query)
                            : server.get(kind.operation(), Map.of(), query);
            List<Value> found = ResponseFields.list(page, "items");
            if (items.isEmpty()) {
                // Only the first page counts the unsearched collectors.
                warnings = warnings(page);
            }
            items.addAll(found);
            long total = ResponseFields.number(page, "total");
            if (found.isEmpty() || items.size() >= Math.min(limit, total)) {
                return new Found(items, total, warnings);
            }
        }
    }

    private static List<String> warnings(Value page) {
        List<String> warnings = new ArrayList<>(page.at("warnings").textsOrEmpty());
        long unsearched = ResponseFields.number(page, "unsearched");
        if (unsearched > 0) {
            warnings.add(
                    "did not search the components of %s that Git does not configure"
                            .formatted(Plural.of(unsearched, "collector")));
        }
        releaseSourceWarning(page).ifPresent(warnings::add);
        return warnings;
    }

    /** Only a page of releases has a source. */
    private static Optional<String> releaseSourceWarning(Value page) {
        if (page.at("source").at("enabled").equals(Value.of(false))) {
            return Optional.of("the server does not check for releases: releases.enabled is false");
        }
        return Optional.of(ResponseFields.text(page, "source.problem"))
                .filter(cause -> !cause.isEmpty())
                .map(cause ->
                        "the server's last release check failed, so releases can be missing: %s; \"myrctl release refresh\" retries it"
                                .formatted(cause));
    }

    /** The value of {@code after} that continues a list behind this item. */
    static String cursor(Operation list, Value last) {
        String id = ResponseFields.text(last, "id");
        return list == Operation.LIST_AGENTS
                ? ResponseFields.text(last, "hostname") + "/" + id
                : id;
    }

    private boolean accepts(String parameter) {
        return kind.operation().query().stream().anyMatch(each -> each.name().equals(parameter));
    }

    Item get(String name) {
        return switch (kind) {
            case AGENTS -> {
                Value agent = read(Operation.GET_AGENT, "id", AgentIdResolver.id(server, name));
                yield new Item(agent, agent.at("summary"));
            }
            case HOSTS -> whole(host(name));
            case BLUEPRINTS -> {
                Value blueprint = read(Operation.GET_BLUEPRINT, "name", name);
                yield new Item(blueprint, blueprint.at("blueprint"));
            }
            case COMMITS -> {
                Value commit = read(Operation.GET_COMMIT, "sha", name);
                yield new Item(commit, commit.at("commit"));
            }
            case FLEETS -> whole(read(Operation.GET_FLEET, "name", name));
            case ROLLOUTS -> whole(RolloutResolver.find(server, name));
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

    private Value read(Operation operation, String key, String value) {
        return server.get(operation, Map.of(key, value), List.of());
    }

    /** Revoked tokens keep their name, so a valid one is preferred. */
    private Value fromList(String name) {
        Found found = list(List.of(), Integer.MAX_VALUE);
        return found.items().stream()
                .filter(item ->
                        kind.nameOf(item).equals(name)
                                || ResponseFields.text(item, "id").equals(name))
                .min(
                        Comparator.comparing(
                                item -> !ResponseFields.text(item, "revokedAt").isEmpty()))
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
